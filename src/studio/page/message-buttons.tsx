import type { JSX } from "preact";
import type { MessageFate } from "../../tools/simulator/index.ts";
import { msText } from "../../tools/trace/diagram/axis.ts";
import type { MessageLimits } from "../engine/message-control.ts";
import { Button, type StoreProps } from "./controls.tsx";

const delayMs = 20;

/**
 * Decides what happens to the message of the selected event. What the system model forbids is disabled, with the
 * reason.
 */
export const MessageButtons = ({
  store,
  message,
  atMs,
}: StoreProps & { readonly message: MessageLimits; readonly atMs: number }): JSX.Element => {
  const { send, from, to, sentAtMs, earliestMs, latestMs, whyReliable } = message;
  const { processes } = store.view.scene.value!;
  const laterMs = Math.min(Math.max(atMs, earliestMs) + delayMs, latestMs);
  const after = (ms: number): number => Math.round((ms - sentAtMs) * 1_000);
  const bound = Number.isFinite(latestMs) ? `The model delivers it within ${msText(latestMs - sentAtMs)}.` : "";
  const offers: readonly (readonly [string, MessageFate, whyNot: string])[] = [
    ["Drop", { kind: "never arrives" }, whyReliable],
    ["Duplicate", { kind: "arrives twice", afterUs: after(laterMs) }, whyReliable],
    ["Delay", { kind: "arrives", afterUs: after(laterMs) }, laterMs <= atMs ? bound : ""],
    ["Hurry", { kind: "arrives", afterUs: after(earliestMs) }, ""],
  ];
  return (
    <fieldset>
      <legend>This message</legend>
      {offers.map(([name, fate, whyNot]) => (
        <Button
          key={name}
          whyNot={whyNot}
          onClick={() => store.decide(send, fate, `${name.toLowerCase()} ${processes[from]} → ${processes[to]}`)}
        >
          {name}
        </Button>
      ))}
      <small>
        {bound} {whyReliable}
      </small>
    </fieldset>
  );
};
