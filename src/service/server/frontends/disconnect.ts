/** Whether the client has left, or the network has failed. Other errors of a socket mean that this side has ended it. */
export const isDisconnect = ({ code, syscall }: NodeJS.ErrnoException): boolean =>
  syscall !== undefined || /^(?:ECONNRESET|EPIPE|ETIMEDOUT|HPE_INVALID_EOF_STATE|ERR_STREAM_.*)$/.test(code ?? "");
