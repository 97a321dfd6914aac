import { type Choices, type Edit, edited, seeded, type TraceEvent } from "../../model/index.ts";
import { faultKinds } from "../../simulate/faults/fault-plan.ts";
import { declaredFaults, type Prepared, runWith, type Script } from "../../simulate/index.ts";
import { observed } from "./perform-run.ts";
import { type RunRequest, sourceOf } from "./run-request.ts";
import { verdictsOf } from "./run-verdicts.ts";

const faultDecision = /^(?:swarm|duplicate|severed|forge|loss(?: of packet \d+)?)$/;
const seedsMax = 10;
/** Events that each of the three searches may simulate. A count gives the same run on every machine. */
const eventsMax = 20_000;
/** Rows that a reader can follow on one screen. */
const rowsWanted = 36;
/** In a longer run, a reader would not find the fault. */
const faultyRowsMax = 500;
/** Each omitted call makes the link longer. */
const callsMax = 60;

/** The choices of a seed, except that each random fault is declined by an edit. */
const declining = (seed: number, edits: Edit[]): Choices => {
  const base = seeded(seed);
  return {
    below(name, which, count, alternatives) {
      if (name !== "deaf for good") return base.below(name, which, count, alternatives);
      edits.push({ name, which, count, value: 0 });
      return 0;
    },
    forced: base.forced.bind(base),
    chance(name, which, count, probability) {
      const happens = base.chance(name, which, count, probability);
      if (!happens || probability >= 1 || !faultDecision.test(name)) return happens;
      edits.push({ name, which, count, value: 0 });
      return false;
    },
  };
};

/** A run that could open the page, and what it shows. */
interface Candidate {
  readonly request: RunRequest;
  /** The edits that were chosen, without those that decline faults. */
  readonly chosen: readonly Edit[];
  readonly scripts: readonly Script[];
  /** Properties that are violated, or whose premise does not occur. */
  readonly unshown: number;
  readonly events: number;
  readonly rows: number;
  readonly faults: number;
  readonly indications: number;
}

const isRow = ({ kind, node, peer }: TraceEvent): boolean =>
  kind === "send" ? node !== peer : ["call", "answer", "timer", "note", "crash"].includes(kind);

const isFault = ({ kind, name }: TraceEvent): boolean =>
  kind === "crash" || (kind === "fault" && !name?.endsWith(" end"));

const tryRun = (prepared: Prepared, plain: RunRequest, chosen: readonly Edit[]): Candidate => {
  const edits = [...chosen];
  const request = { ...plain, edits };
  const { watched, seen } = observed(prepared);
  const result = runWith(watched, sourceOf(request), edited(declining(plain.seed, edits), chosen), { trace: true });
  const { events } = result.trace!;
  return {
    request,
    chosen,
    scripts: seen.scripts,
    unshown: verdictsOf(prepared, result).filter(({ verdict }) => verdict !== "holds").length,
    events: result.events,
    rows: events.filter(isRow).length,
    faults: events.filter(isFault).length,
    indications: events.filter(({ kind }) => kind === "answer").length,
  };
};

const trySeeds = (prepared: Prepared, plain: RunRequest, chosen: readonly Edit[]): readonly Candidate[] => {
  const tried: Candidate[] = [];
  for (let seed = 1, events = 0; seed <= seedsMax && events < eventsMax; seed++) {
    tried.push(tryRun(prepared, { ...plain, seed }, chosen));
    events += tried.at(-1)!.events;
  }
  return tried;
};

/**
 * A run with one kind of fault, if the scenario is about it: its title names the fault, or a crash decides more
 * properties, or there are no clients, so that the protocol has only crashes to react to.
 */
const withFault = (prepared: Prepared, plain: RunRequest, calm: Candidate): Candidate | undefined => {
  const declared = faultKinds.filter((kind) => declaredFaults(prepared).includes(kind));
  const named = declared.find((kind) => prepared.scenario.title.toLowerCase().includes(kind.replace("-", " ")));
  const isIdle = calm.scripts.every(({ calls }) => calls.length === 0);
  const kind = named ?? (declared.includes("crash") && (isIdle || calm.unshown > 0) ? "crash" : undefined);
  if (kind === undefined || calm.events > eventsMax / seedsMax) return undefined;
  const unshownMax = named !== undefined || isIdle ? calm.unshown : calm.unshown - 1;
  // Without clients, more indications mean that the crash mattered: it hit the leader, for example.
  const effectOf = ({ indications }: Candidate): number => (isIdle ? indications : 0);
  return trySeeds(prepared, plain, [{ name: "swarm", which: faultKinds.indexOf(kind), count: 0, value: 1 }])
    .filter(({ faults, unshown, rows }) => faults > calm.faults && unshown <= unshownMax && rows <= faultyRowsMax)
    .sort((a, b) => a.unshown - b.unshown || a.faults - b.faults || effectOf(b) - effectOf(a) || a.rows - b.rows)[0];
};

/** Keeps the clients' first calls: as many as fit on a screen, and enough to show every request and property. */
const shortened = (prepared: Prepared, whole: Candidate): Candidate => {
  const calls = whole.scripts
    .flatMap(({ calls }, which) => calls.map(({ request }, count) => ({ request, which, count })))
    .sort((a, b) => a.count - b.count || a.which - b.which);
  if (whole.rows <= rowsWanted || calls.length > callsMax) return whole;
  const firsts = calls.filter(({ request }, at) => calls.findIndex((call) => call.request === request) === at);
  const others = calls.filter((call) => !firsts.includes(call));
  let events = 0;
  const keeping = (kept: typeof others): Candidate => {
    const omitted = others.filter((call) => !kept.includes(call));
    const edits = omitted.map(({ which, count }) => ({ name: "omit-call", which, count, value: 1 }));
    const run = tryRun(prepared, whole.request, [...whole.chosen, ...edits]);
    events += run.events;
    return run;
  };
  const showsAsMuch = ({ unshown, faults }: Candidate): boolean => unshown <= whole.unshown && faults === whole.faults;
  let best = { run: whole, kept: others };
  for (let count = 0; count < others.length && events < eventsMax; count++) {
    const kept = others.slice(0, count);
    const run = keeping(kept);
    if (best.run !== whole && run.rows > rowsWanted) break;
    if (showsAsMuch(run) && run.rows < whole.rows) best = { run, kept };
  }
  // A property may need a late call, such as a client's second one, without the calls of the other clients.
  for (const call of best.kept.toReversed()) {
    if (best.run.rows <= rowsWanted || events >= eventsMax) break;
    const kept = best.kept.filter((other) => other !== call);
    const run = keeping(kept);
    if (showsAsMuch(run) && run.rows < best.run.rows) best = { run, kept };
  }
  return best.run;
};

/** The first run of a scenario without a story: short, and with a random fault only if the scenario is about it. */
export const openingRun = (prepared: Prepared, plain: RunRequest): RunRequest => {
  const [calm] = trySeeds(prepared, plain, []).toSorted(
    (a, b) => a.unshown - b.unshown || Math.max(a.rows, rowsWanted) - Math.max(b.rows, rowsWanted),
  );
  return shortened(prepared, withFault(prepared, plain, calm!) ?? calm!).request;
};
