export type UpPhase = "starting" | "running" | "stopping";

const logLine = /^\d{4}-\d\d-\d\dT(\d\d:\d\d:\d\d)\.\d+Z (INFO|WARN|ERROR) +(.*)$/;
/** Lines that every replica writes for one event, of which `up` shows a single line. */
const echo =
  /^replica \d+: (start(ing|ed):|stopping|the members are [^n]|connected to|follows|lost its leader|lost the .* closed$)/;

/**
 * What `quorate up` shows of a replica's line, or null. The replicas share one terminal, so it omits what they say of
 * their common start and stop, and what only repeats another line. On a terminal, the time is shortened.
 */
export const shownLine = (line: string, phase: UpPhase, isTerminal: boolean): string | null => {
  const [, time, level, text] = logLine.exec(line) ?? [];
  if (text === undefined) return /^replica \d+ of .* serves clients/.test(line) ? null : line;
  const isRoutine = phase === "stopping" || (phase === "starting" && level === "INFO") || echo.test(text);
  if (isRoutine && level !== "ERROR") return null;
  return isTerminal ? `${time}Z ${level} ${text}` : line;
};
