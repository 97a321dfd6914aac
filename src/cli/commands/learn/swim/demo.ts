import { setTimeout as sleep } from "node:timers/promises";
import { counted } from "../../../../model/text/numbers.ts";
import { wrapText } from "../../../../search/text/terminal-text.ts";
import { detectionPeriods, expectedDetectionPeriods } from "../../../../textbook/membership/detection-time.ts";
import { print, printJson, terminalOf } from "../../../terminal/terminal.ts";
import { beliefTable, type MemberList } from "./belief-table.ts";
import type { ProtocolFlags } from "./member.ts";
import { MemberProcesses } from "./member-processes.ts";

/** Options of `quorate swim demo`. */
export interface SwimDemoFlags extends ProtocolFlags {
  readonly members: number;
  readonly kills: number;
}

/** Times from one SIGKILL. */
interface Detection {
  readonly firstSuspicionMs: number;
  readonly deadEverywhereMs: number;
}

/** Shows the present lists under a caption. */
type Show = (caption: string) => void;

const allAlive = (group: MemberProcesses): Promise<void> =>
  group.until("all members list each other", () => group.lists.every(({ member }) => group.agreeOn(member, "alive")));

const killAndWatch = async (group: MemberProcesses, victim: number, show: Show): Promise<Detection> => {
  const timesMs: number[] = [];
  const killedAtMs = Date.now();
  group.onChange = ({ member, status, atMs }) => {
    if (member !== victim || status === "alive") return;
    timesMs.push(Math.max(0, atMs - killedAtMs));
    if (timesMs.length === 1) show(`${victim} is killed. The first suspicion comes after ${timesMs[0]} ms:`);
  };
  await group.end(victim, "kill");
  await group.until("all members have detected the crash", () => group.agreeOn(victim, "dead"));
  group.onChange = () => undefined;
  const deadEverywhereMs = Math.max(...timesMs);
  show(`No refutation arrives. After ${deadEverywhereMs} ms all have declared it dead:`);
  return { firstSuspicionMs: Math.min(...timesMs), deadEverywhereMs };
};

const experiment = async (
  group: MemberProcesses,
  { members, kills, periodMs, json }: SwimDemoFlags,
  show: Show,
): Promise<readonly Detection[]> => {
  const ports: number[] = [];
  while (ports.length < members) ports.push(await group.start(ports.at(-1)));
  await allAlive(group);
  show(`${members} processes have joined, each through the one before it. Names are UDP ports.`);
  const detections: Detection[] = [];
  for (let kill = 0; kill < kills; kill++) {
    const victim = ports[kill % members]!;
    const showOnce: Show = kill === 0 ? show : () => undefined;
    if (kill === 1 && json !== true) print(`Measuring ${counted(kills - 1, "more kill")}.\n\n`);
    // Lists change when probes arrive, so a kill right after they agree would be in step with the probes.
    await sleep((1 + 3 * Math.random()) * periodMs);
    await allAlive(group);
    detections.push(await killAndWatch(group, victim, showOnce));
    await group.start(ports[(kill + 1) % members], victim);
    await allAlive(group);
    showOnce("It restarts, learns of its death, and refutes it with a higher incarnation:");
  }
  const leaver = ports.at(-1)!;
  await group.end(leaver, "leave");
  await group.until("all members have removed the one that left", () => group.agreeOn(leaver, "left", "dead"));
  show(`${leaver} announces that it leaves:`);
  return detections;
};

/** The mean, and its standard error if there are several values. */
const meanText = (values: readonly number[], digits: number): string => {
  const { length } = values;
  const mean = values.reduce((sum, value) => sum + value, 0) / length;
  const squares = values.reduce((sum, value) => sum + (value - mean) ** 2, 0);
  return (
    mean.toFixed(digits) + (length === 1 ? "" : ` ± ${Math.sqrt(squares / (length - 1) / length).toFixed(digits)}`)
  );
};

const summaryOf = (detections: readonly Detection[], { members, periodMs, selection }: SwimDemoFlags): string => {
  const suspicionsMs = detections.map(({ firstSuspicionMs }) => firstSuspicionMs);
  const deathsMs = detections.map(({ deadEverywhereMs }) => deadEverywhereMs);
  const periods = suspicionsMs.map((ms) => detectionPeriods(ms, periodMs));
  return [
    `${counted(detections.length, "kill")}, period ${periodMs} ms, ${selection} targets; mean ± standard error:`,
    `  first suspicion                   ${meanText(suspicionsMs, 0)} ms`,
    `  dead in every list                ${meanText(deathsMs, 0)} ms`,
    `  periods until the failing probe   ${meanText(periods, 2)}`,
    `  the paper, with random targets    ${expectedDetectionPeriods(members).toFixed(2)} for ${members} members, 1.58 for many`,
  ].join("\n");
};

/** `quorate swim demo`. */
export const swimDemo = async (flags: SwimDemoFlags): Promise<number> => {
  const { json = false, ...setting } = flags;
  const { width } = terminalOf();
  const group = new MemberProcesses(flags);
  const stages: { readonly caption: string; readonly lists: readonly MemberList[] }[] = [];
  try {
    const detections = await experiment(group, flags, (caption) => {
      if (json) stages.push({ caption, lists: group.lists });
      else print(`${wrapText(caption, width)}\n\n${beliefTable(group.lists, width)}\n\n`);
    });
    if (json) printJson({ ...setting, stages, detections, expectedPeriods: expectedDetectionPeriods(flags.members) });
    else print(summaryOf(detections, flags));
    return 0;
  } finally {
    await group.stop();
  }
};
