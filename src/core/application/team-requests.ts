// The requests that a team lists for a workload in its suite, and the login before them.

export type TeamRequests = Readonly<Record<never, never>>;
