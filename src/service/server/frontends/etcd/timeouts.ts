import type { IncomingHttpHeaders } from "node:http";
import { codes, ownStatus, Status } from "./statuses.ts";

/** A connection without a request, or a request that is not complete, is closed after this time. */
export const idleMsMax = 30_000;

export const deadlineExceeded: Status = new Status(codes.deadlineExceeded, "context deadline exceeded");
export const tooSlow: Status = ownStatus(
  "deadlineExceeded",
  `the request was not complete within ${idleMsMax / 1_000} s`,
);

const msByUnit: Readonly<Record<string, number>> = { H: 3_600_000, M: 60_000, S: 1_000, m: 1, u: 1e-3, n: 1e-6 };

/** The time that the client has given a call, if any. @throws Status. */
export const timeoutMsOf = (headers: IncomingHttpHeaders): number | undefined => {
  const text = headers["grpc-timeout"];
  if (text === undefined) return undefined;
  const [, count, unit] = /^(\d{1,8})([HMSmun])$/.exec(String(text)) ?? [];
  if (unit === undefined) throw ownStatus("invalidArgument", "Grpc-Timeout must be a number and a unit, such as 5S");
  if (Number(count) === 0) throw deadlineExceeded;
  return Math.ceil(Number(count) * msByUnit[unit]!);
};
