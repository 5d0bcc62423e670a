// The fields `login` and `requests` of a workload in a suite.

export const teamRequestFields = {};
