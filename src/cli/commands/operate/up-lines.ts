export type UpPhase = "starting" | "running" | "stopping";

const logLine = /^\d{4}-\d\d-\d\dT(\d\d:\d\d:\d\d)\.\d+Z (INFO|WARN|ERROR) +(.*)$/;

/**
 * What `quorate up` shows of a replica's line, or null. The replicas share one terminal, so it omits what they say of
 * their common start and stop. On a terminal, the time is shortened.
 */
export const shownLine = (line: string, phase: UpPhase, isTerminal: boolean): string | null => {
  const [, time, level, text] = logLine.exec(line) ?? [];
  if (text === undefined) return line;
  const isRoutine = phase === "stopping" || (phase === "starting" && level === "INFO");
  if (isRoutine && level !== "ERROR") return null;
  return isTerminal ? `${time}Z ${level} ${text}` : line;
};
