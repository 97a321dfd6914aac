/**
 * Whether an exception comes from Node failing to look up the error code of a connection attempt. In rare cases the
 * system reports a refused connection with an error number of the wrong sign, and Node then throws where no caller can
 * catch it. The attempt still times out, so the replica can keep running.
 */
export const isUnnamedConnectError = (thrown: unknown): boolean => {
  if (!(thrown instanceof RangeError)) return false;
  const { code, stack = "" } = thrown as RangeError & { readonly code?: unknown };
  return code === "ERR_OUT_OF_RANGE" && stack.includes("TCPConnectWrap.afterConnect");
};
