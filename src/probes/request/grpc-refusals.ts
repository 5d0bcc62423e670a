/** The statuses with which a working gRPC server declines a health check. */
export const GRPC_REFUSALS: Readonly<Record<string, string>> = {
  7: "PERMISSION_DENIED",
  12: "UNIMPLEMENTED",
  16: "UNAUTHENTICATED",
};
