import { type Links, type Module, network, stack } from "../../../model/index.ts";
import { properties, property } from "../../../tools/checkers/index.ts";
import { type AnyScenario, choice, scenario } from "../../../tools/simulator/index.ts";
import { completes } from "../completion.properties.ts";
import { delayMatrix, propagationMs, regions } from "../links/network/regions.ts";
import { requireDelaysUpTo } from "../slow-network.setup.ts";

type Mistake = { readonly bug?: "one-query-per-row" };

const database = 1;
const budgetMs = 400;

const pageLoader = ({
  bug,
}: Mistake): Module<{
  provides: { requests: { load: (ids: readonly number[]) => void }; indications: { loaded: () => void } };
  uses: { links: Links<{ readonly kind: "query" | "rows"; readonly ids: readonly number[] }> };
  state: { missing: readonly number[]; isWaiting: boolean };
}> => ({
  name: "page loader",
  source: "the N + 1 query problem",
  init: () => ({ missing: [], isWaiting: false }),
  whenever(s, io) {
    if (s.isWaiting || s.missing.length === 0) return;
    s.isWaiting = true;
    const ids = bug === "one-query-per-row" ? s.missing.slice(0, 1) : s.missing;
    io.links.send(database, { kind: "query", ids });
  },
  upon: {
    request: {
      load(s, _io, ids) {
        s.missing = ids;
      },
    },
    links: {
      deliver(s, io, from, { kind, ids }) {
        if (kind === "query") return io.links.send(from, { kind: "rows", ids });
        s.isWaiting = false;
        s.missing = s.missing.filter((id) => !ids.includes(id));
        if (s.missing.length === 0) io.up.loaded();
      },
    },
  },
});

const responseTime = property<{ startMs: number }>({
  id: "FAST",
  name: "Response time",
  kind: "safety",
  text: `A page loads within ${budgetMs} ms.`,
  init: () => ({ startMs: 0 }),
  on(s, { kind, at, event }, report) {
    if (kind === "request") s.startMs = at;
    if (kind !== "indication") return;
    report.premise();
    const tookMs = Math.ceil(at - s.startMs);
    if (tookMs > budgetMs) report.violated(`the page takes ${tookMs} ms to load, more than ${budgetMs} ms`, event);
  },
});

export const latencyScenario: AnyScenario = scenario({
  id: "fallacies/latency",
  title: "Fallacy 2: latency is zero",
  about:
    "A web server in Frankfurt loads three rows with one query. A loop with one query per row passes every test beside the database (region=Frankfurt). With the database in Sydney, each row costs a round trip of over 165 ms.",
  model: { network: "reliable", nodes: "crash-stop", timing: "synchronous" },
  parameters: { region: choice("region of the database", regions, "Sydney") },
  setup: ({ region }, _model, mistake: Mistake, settings) => {
    requireDelaysUpTo(
      Math.floor(budgetMs / 2 - propagationMs("Frankfurt", region)),
      settings,
      `a round trip to ${region} must fit into ${budgetMs} ms`,
    );
    return {
      processes: ["web", "database"].map((name) => ({ name, stack: stack(pageLoader(mistake), { links: network() }) })),
      workload: () => [{ node: 0, calls: [{ request: "load", args: [[1, 2, 3]], until: ["loaded"] }] }],
      properties: properties(responseTime, completes("load", "loaded")),
      distancesMs: delayMatrix(["Frankfurt", region]),
      f: 0,
    };
  },
  counterexamples: [
    {
      name: "one-query-per-row",
      change: "the web server loads the rows one after the other",
      rules: { bug: "one-query-per-row" },
      violates: "FAST",
      eventsMax: 12,
    },
  ],
});
