/**
 * Whether Node failed to name the error of a connection attempt. Rarely the system reports a refused connection with
 * the wrong sign, and Node then throws where no caller can catch it. The attempt still times out, so the replica can
 * keep running.
 */
export const isUnnamedConnectError = (thrown: unknown): boolean => {
  if (!(thrown instanceof RangeError)) return false;
  const { code, stack = "" } = thrown as RangeError & { readonly code?: unknown };
  return code === "ERR_OUT_OF_RANGE" && stack.includes("TCPConnectWrap.afterConnect");
};
