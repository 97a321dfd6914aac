import { expect, it } from "vitest";
import { ClientClosedError, CommandError, OperatorError, QueryError } from "./service-errors.ts";

const no = "It did not take effect, and will not.";
const maybe = "It is unknown whether it took effect, or still will.";

it.each([
  [new CommandError("timeout", "maybe", " Detail."), "COMMAND", `no replica responded in time. ${maybe} Detail.`],
  [new CommandError("cancelled", "no"), "COMMAND", `it was cancelled by its signal. ${no}`],
  [new CommandError("answer forgotten", "yes"), "COMMAND", "its answer is no longer stored. It took effect."],
  [new CommandError("machine failed", "yes"), "COMMAND", "remain. See the log of the replicas for the error."],
  [new QueryError("timeout", " Detail."), "QUERY", "no replica responded in time. Detail."],
  [new OperatorError("timeout", "too late", "maybe"), "OPERATOR", `too late. ${maybe}`],
  [new OperatorError("busy", "try again"), "OPERATOR", "try again"],
  [new ClientClosedError("maybe", new Error("cause")), "CLIENT_CLOSED", `closed by an internal error: cause. ${maybe}`],
])("%s has the code %s, and ends with what happened", (error, code, end) => {
  expect([error.name, error.code, error.message.slice(-end.length)]).toEqual([error.constructor.name, code, end]);
});
