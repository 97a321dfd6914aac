// What the rules of a replica have in common.
import type { Environment } from "./environment.ts";
import type { Config, Message, Standing, Step } from "./subject.ts";

export interface Context {
  readonly config: Config;
  readonly environment: Environment;
  /** Fails the test unless `holds`. The text names the rule. */
  readonly must: (text: string, holds: boolean) => void;
}

export type Of<Kind extends Message["kind"]> = Extract<Message, { readonly kind: Kind }>;

/** The messages of one kind that a step sent, to anyone or to one replica. */
export const sentIn = <Kind extends Message["kind"]>(
  { sent }: Step,
  kind: Kind,
  receiver?: number,
): readonly Of<Kind>[] =>
  sent.filter(({ to, body }) => body.kind === kind && (receiver ?? to) === to).map(({ body }) => body as Of<Kind>);

/** Whether every other replica got such a message. */
export const isSentToAll = <Kind extends Message["kind"]>(
  { others }: Config,
  step: Step,
  kind: Kind,
  fits: (m: Of<Kind>) => boolean,
): boolean => others.every((to) => sentIn(step, kind, to).some(fits));

export const isInWindow = ({ windowSizeMax }: Config, { stable, executed }: Standing, sequence: number): boolean =>
  sequence > Math.min(stable, executed) && sequence <= stable + windowSizeMax;

export const isPrimary = ({ n, self }: Config, { view }: Standing): boolean => view % n === self;

/** The numbers after `from`, up to `to`. */
export const range = (from: number, to: number): readonly number[] =>
  to <= from ? [] : Array.from({ length: to - from }, (_, at) => from + 1 + at);

export const hasInstalledState = ({ m, before, after }: Step): boolean =>
  m?.kind === "state" && after.executed > before.executed;

/** The sequence numbers of the batches that a step executed. */
export const executedIn = (step: Step): readonly number[] => {
  const { input, before, after } = step;
  return input.kind === "restart"
    ? []
    : range(hasInstalledState(step) ? before.stable : before.executed, after.executed);
};

export const hasFired = ({ input }: Step, timer: string): boolean => input.kind === "timer" && input.name === timer;
