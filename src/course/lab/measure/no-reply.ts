import type { NodeId, TraceEvent } from "../../../model/index.ts";
import { prepare, runOnce } from "../../../tools/simulator/index.ts";
import { noReplyScenario, troubles } from "../../textbook/rpc/no-reply.scenario.ts";
import { type MeasuredTable, type Measurement, measurement } from "./measurement.ts";

const causes = troubles.filter((trouble) => trouble !== "none");
const server = 0;
const client = 1;

/**
 * Runs the scenario with the given fault (`trouble`). The client's first call always succeeds, so only the events after
 * its answer are returned.
 */
const runWith = (trouble: string): readonly TraceEvent[] => {
  const set = { trouble, loss: 0, duplication: 0, delayMsMin: 5, delayMsMax: 5, syncMsMin: 1, syncMsMax: 1 };
  const prepared = prepare(noReplyScenario, set, { network: "fair-loss" });
  const { events } = runOnce(prepared, { kind: "seed", seed: 1, edits: [] }, { trace: true, stopAtViolation: false })
    .trace!;
  const answered = events.find(({ kind, node }) => kind === "answer" && node === client)!;
  return events.filter(({ at }) => at > answered.at);
};

const labelOf = ({ kind, name, data }: TraceEvent): string | undefined => {
  if (kind === "send" || kind === "deliver")
    return `${kind === "send" ? "sends" : "receives"} ${(data as { readonly kind: string }).kind}`;
  if (kind === "call") return `calls ${name}()`;
  if (kind === "answer") return `call ${name}`;
  return kind === "crash" ? "crashes" : undefined;
};

/** What one process does in each run, with simultaneous events in the same rows. */
const viewsOf = (runs: readonly (readonly TraceEvent[])[], node: NodeId): Pick<MeasuredTable, "columns" | "rows"> => {
  const views = runs.map((events) => events.filter((event) => event.node === node));
  const timesMs = [...new Set(views.flat().map(({ at }) => at))].sort((a, b) => a - b);
  const rows = timesMs.flatMap((ms) => {
    const labels = views.map((view) => view.filter(({ at }) => at === ms).flatMap((event) => labelOf(event) ?? []));
    const length = Math.max(...labels.map((one) => one.length));
    return Array.from({ length }, (_, row) => [ms, ...labels.map((one) => one[row] ?? "-")]);
  });
  return { columns: ["ms", ...causes].map((name) => ({ name })), rows };
};

/** `quorate measure no-reply`. */
export const noReplyViews: Measurement = measurement({
  name: "no-reply",
  title: "No reply: three runs side by side that the client can't tell apart",
  parameters: {},
  measure: () => {
    const runs = causes.map(runWith);
    const seen = viewsOf(runs, client);
    const same = seen.rows.filter(([, ...labels]) => new Set(labels).size === 1);
    return [
      {
        title: "What the client sees in three runs of rpc/no-reply",
        ...seen,
        note: `${same.length} of ${seen.rows.length} events are the same in all three runs, at the same times.`,
      },
      {
        title: "What happens at the server",
        ...viewsOf(runs, server),
        note: "After a timeout the outcome is unknown. A retry is safe only if the call is idempotent or the server recognizes it.",
      },
    ];
  },
});
