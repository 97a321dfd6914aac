/* What the student can do at some moment, and why not. The system model decides, and then the playground's bans. */
import type { TraceEvent } from "../../../model/index.ts";
import { microseconds, type Snapshot } from "../../simulator/index.ts";
import { isTraitor, lastCrashOf, unless, whyNotDrop, whyNotRestart } from "../forbidden-moves.ts";
import { laneOf, processOf } from "../label-events.ts";
import { crashes, cutsOff, heals, type Move, starts } from "../moves.ts";
import { startText, verbTexts } from "../verb-texts.ts";
import type { Offer } from "./clip.ts";
import type { LiveRun } from "./live-run.ts";
import type { Lie, ShownTimer, Verb } from "./playground.ts";
import { isHeld, type LiveFlight, messageOf } from "./traffic.ts";

/** An offer with its effect, and with the line that tells it, unless its own events do: "You drop …". */
export interface Choice extends Offer {
  readonly told: string;
  take(): void;
}

type Draft = Omit<Choice, "target" | "option" | "whyNot"> & { readonly option?: number; readonly whyNot?: string };

const finished = ({ arena, startUs }: LiveRun, target: number, lanes: readonly string[], drafts: readonly Draft[]) =>
  drafts.map(({ option = 0, whyNot = "", ...draft }): Choice => {
    const ban = (startUs === undefined ? [] : arena.bans).find(
      ({ verbs, at = lanes }) => verbs.includes(draft.verb) && lanes.some((lane) => at.includes(lane)),
    );
    return { ...draft, target, option, whyNot: whyNot || (ban?.reason ?? "") };
  });

const boundText = ({ arena }: LiveRun): string =>
  `This system is synchronous: every message arrives within ${arena.boundUs / microseconds} ms.`;

const timingDrafts = (run: LiveRun, flight: LiveFlight, name: string): readonly Draft[] => {
  const { arena, agenda, traffic } = run;
  const { dueUs } = flight.pending!;
  // No bound tells a traitor when to send.
  const boundUs = isTraitor(run.arena.prepared, flight.send.node!) ? Number.POSITIVE_INFINITY : arena.boundUs;
  const latestUs = Math.round(flight.send.at * microseconds) + boundUs;
  const laterUs = Math.min(latestUs, dueUs + arena.delayUs(flight.from, flight.to, flight.send));
  const draft = (verb: Verb, text: string, take: () => void, whyNot = ""): Draft => ({
    verb,
    text,
    take,
    whyNot,
    told: `You ${verb === "hold" ? "hold back" : verb} ${name}.`,
  });
  const soonUs = Math.min(dueUs, agenda.now + Math.floor(arena.board.tickUs / 2));
  const deliver = draft("deliver", verbTexts.deliver, () => traffic.arrive(flight, soonUs));
  if (isHeld(flight)) return [deliver, draft("release", "Let it go", () => traffic.release(flight))];
  const delay = (): void => {
    flight.isDelayed = true;
    traffic.arrive(flight, laterUs);
  };
  const hold = (): void => traffic.arrive(flight, Number.POSITIVE_INFINITY);
  return [
    deliver,
    draft("delay", "Delay", delay, unless(laterUs > dueUs, boundText(run))),
    draft("hold", "Hold back", hold, unless(!Number.isFinite(latestUs), boundText(run))),
  ];
};

const replace = (run: LiveRun, flight: LiveFlight, { text, message }: Lie): void => {
  const label = run.labeller.message({ ...flight.send, data: message }, run.events);
  const { dueUs } = flight.pending!;
  run.agenda.remove((pending) => pending === flight.pending);
  flight.pending = run.agenda.add(dueUs, { ...messageOf(flight), body: message });
  Object.assign(flight, { text: label?.text ?? text, tone: "bad", detail: "", lie: text });
};

/** Applies the lasting lies to the traitors' messages that are still unchanged. */
export const repeatLies = (run: LiveRun): void => {
  for (const { text, to } of run.lastingLies)
    for (const flight of run.traffic.open) {
      const isUnchanged = flight.to === to && flight.lie === undefined && flight.pending !== undefined;
      if (!isUnchanged || !isTraitor(run.arena.prepared, flight.send.node!)) continue;
      const lie = run.arena.run.lies?.(flight.send, run.snapshot).find((one) => one.text === text);
      if (lie !== undefined) replace(run, flight, lie);
    }
};

const lieDrafts = (run: LiveRun, flight: LiveFlight, name: string, snapshot: Snapshot): readonly Draft[] =>
  (run.arena.run.lies?.(flight.send, snapshot) ?? []).map((lie, option) => ({
    verb: "lie",
    option,
    text: lie.text,
    told: `You change ${name}: ${lie.text}.`,
    whyNot: unless(!lie.isLasting || flight.lie !== lie.text, "You are already telling this lie."),
    take: () => {
      replace(run, flight, lie);
      if (lie.isLasting) run.lastingLies.push({ text: lie.text, to: flight.to });
    },
  }));

/** Empty for a message that a reliable network holds at a partition. */
export const messageChoices = (run: LiveRun, flight: LiveFlight, snapshot: Snapshot): readonly Choice[] => {
  if (flight.pending === undefined) return [];
  const { model } = run.arena.prepared;
  const lanes = [flight.from, flight.to].map((lane) => run.arena.board.lanes[lane]!);
  const name = `“${flight.text}” from ${lanes[0]} to ${lanes[1]}`;
  const sender = flight.send.node!;
  const mayLie = isTraitor(run.arena.prepared, sender) || model.network === "arbitrary";
  const isLossy = mayLie || model.network !== "reliable";
  return finished(run, flight.id, lanes, [
    ...timingDrafts(run, flight, name),
    {
      verb: "drop",
      text: verbTexts.drop,
      told: `You drop ${name}.`,
      whyNot: whyNotDrop(run.arena.prepared, sender, snapshot),
      take: () => run.lose(flight),
    },
    {
      verb: "duplicate",
      text: "Duplicate",
      told: `You duplicate ${name}.`,
      whyNot: unless(isLossy, "These links are reliable: no message arrives twice."),
      take: () => run.traffic.duplicate(flight),
    },
    ...(mayLie ? lieDrafts(run, flight, name, snapshot) : []),
  ]);
};

/** The timers that a lane shows. */
export const timersAt = ({ arena: { run, picture, board } }: LiveRun, lane: number): readonly ShownTimer[] =>
  (run.timers ?? []).filter(
    ({ at }) => at?.includes(board.lanes[lane]!) ?? laneOf(picture, processOf(picture, lane)) === lane,
  );

const timerDrafts = (run: LiveRun, lane: number): readonly Draft[] =>
  timersAt(run, lane).flatMap(({ name: timer, text, isManual = false }, option): readonly Draft[] => {
    const pending = run.timerOf(processOf(run.arena.picture, lane), timer);
    if (pending === undefined) return [];
    const isFree = !Number.isFinite(run.arena.boundUs) || (isManual && run.traffic.open.length === 0);
    const reason = isManual ? "Messages are still on their way." : "Its timers run at the right speed.";
    const take = (): void => {
      pending.dueUs = run.agenda.now;
    };
    const whyNot = unless(isFree, `This system is synchronous. ${reason}`);
    return [{ verb: "time out", option, text, told: "", whyNot, take }];
  });

/** Whether the last call at a process still waits for its answer. Protocols and checkers assume one call at a time. */
const isBusy = ({ arena }: LiveRun, node: number, { events }: Snapshot): boolean => {
  const isStart = ({ kind, name }: TraceEvent): boolean =>
    kind === "crash" || (kind === "call" && arena.answers.has(name!));
  const at = arena.answers.size === 0 ? -1 : events.findLastIndex((event) => event.node === node && isStart(event));
  const answers = events[at]?.kind === "call" ? arena.answers.get(events[at]!.name!)! : undefined;
  const isAnswer = (event: TraceEvent): boolean =>
    event.kind === "answer" && event.node === node && answers!.includes(event.name!);
  return answers !== undefined && !events.slice(at).some(isAnswer);
};

const requestDrafts = (run: LiveRun, name: string, whyDown: string, snapshot: Snapshot): readonly Draft[] =>
  (run.arena.run.requests ?? []).flatMap(({ text, at, to, move, whyNot: whyOwn }, option): readonly Draft[] => {
    if (at !== name) return [];
    const made = (): Move => (typeof move === "function" ? move(snapshot) : move);
    const waits = (one: Move): boolean =>
      one.kind === "inputs" &&
      one.inputs.some(
        (input) =>
          input.kind === "call" &&
          run.arena.answers.has(input.request) &&
          isBusy(run, snapshot.names.indexOf(input.process), snapshot),
      );
    const one = whyDown || whyOwn?.(snapshot) || made();
    const isHeal = typeof one !== "string" && one.kind === "inputs" && one.inputs.some(({ kind }) => kind === "heal");
    const whyNot =
      typeof one === "string"
        ? one
        : unless(!waits(one), `${name} is still waiting for an answer.`) ||
          unless(!isHeal || run.cutOff.length > 0, "There is no partition.");
    return [
      {
        verb: "request",
        option,
        text,
        ...(to !== undefined && { to: run.arena.board.lanes.indexOf(to) }),
        told: isHeal ? "You end the partition." : "",
        whyNot,
        take: () => run.make(made()),
      },
    ];
  });

const lifeDraft = (run: LiveRun, node: number, name: string, snapshot: Snapshot): Draft => {
  const process = snapshot.names[node]!;
  if (snapshot.isUp(node))
    return { verb: "crash", text: verbTexts.crash, told: "", take: () => run.make(crashes(process)) };
  const whyNot = whyNotRestart(run.arena.prepared, node, name, snapshot);
  const text = lastCrashOf(node, snapshot) === undefined ? startText : verbTexts.restart;
  return { verb: "restart", text, told: "", whyNot, take: () => run.make(starts(process)) };
};

const partitionDraft = (run: LiveRun, node: number, name: string, { names }: Snapshot): Draft => {
  const { cutOff, arena } = run;
  const others = cutOff.flatMap((one) => (one === node ? [] : names[one]!));
  const separate = (group: readonly string[]) => (): void => run.make(group.length === 0 ? heals() : cutsOff(...group));
  if (cutOff.includes(node))
    return { verb: "reconnect", text: verbTexts.reconnect, told: `You reconnect ${name}.`, take: separate(others) };
  const delaysForever = arena.prepared.model.network === "reliable" && Number.isFinite(arena.boundUs);
  const whyNot =
    unless(!delaysForever, boundText(run)) ||
    unless(others.length + 1 < names.length, "A partition needs a process on each side.");
  const text = others.length === 0 ? verbTexts["cut off"] : "Move behind the partition";
  return { verb: "cut off", text, told: `You cut off ${name}.`, whyNot, take: separate([...others, names[node]!]) };
};

export const laneChoices = (run: LiveRun, lane: number, snapshot: Snapshot): readonly Choice[] => {
  const { picture, board } = run.arena;
  const name = board.lanes[lane]!;
  const node = processOf(picture, lane);
  // A lane may also stand for something that is no process, such as a clock.
  const isKnown = picture.processes !== undefined || board.lanes.length === snapshot.names.length;
  const isProcess = isKnown && node < snapshot.names.length;
  const requests = requestDrafts(run, name, unless(!isProcess || snapshot.isUp(node), `${name} is down.`), snapshot);
  if (!isProcess) return finished(run, lane, [name], requests);
  const mates = board.lanes.filter((_, other) => other !== lane && processOf(picture, other) === node);
  const faults = [lifeDraft(run, node, name, snapshot), partitionDraft(run, node, name, snapshot)].map((draft) =>
    mates.length === 0 ? draft : { ...draft, text: `${draft.text} (with ${mates.join(", ")})` },
  );
  return [
    ...finished(run, lane, [name], [...requests, ...timerDrafts(run, lane)]),
    ...finished(run, lane, [name, ...mates], faults),
  ];
};
