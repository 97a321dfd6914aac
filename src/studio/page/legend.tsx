import type { JSX } from "preact";
import { outcomes, type Scene, symbols, traits } from "../engine/scene.ts";

/** The symbols that a scene has. */
export const Legend = ({
  scene: { messages, points, linearization, marks, operations },
}: {
  readonly scene: Scene;
}): JSX.Element => {
  const has = (symbol: (typeof symbols)[number]): boolean => points.symbol.includes(symbols.indexOf(symbol));
  const items: readonly (readonly [isThere: boolean, sign: string, text: string, colour?: string])[] = [
    [messages.count > 0, "→", "message"],
    [messages.outcome.includes(outcomes.dropped), "×", "dropped", "violated"],
    [
      messages.outcome.includes(outcomes.pending) || messages.traits.includes(traits.held),
      "⇢",
      "held back or in transit",
    ],
    [messages.traits.includes(traits.duplicate), "↠", "duplicate"],
    [has("deliver") || has("send"), "○", `message to itself${has("send") ? " (dashed: not delivered)" : ""}`],
    [has("call"), "■", "request"],
    [has("answer"), "●", "result"],
    [has("timer"), "◆", "timeout", "unknown"],
    [has("crash"), "✖", "crash", "violated"],
    [has("exit"), "▼", "clean exit"],
    [has("recover"), "▲", "recovery"],
    [operations.length > 0, "▬", "operation", "past"],
    [linearization.length > 0, "●", "linearization point", "holds"],
    [messages.traits.some((bits) => bits & traits.lie), "→", "lie of a traitor", "violated"],
    [marks.length > 0, "◯", "shows the violation", "violated"],
  ];
  return (
    <ul class="legend" aria-label="Legend">
      {items.map(
        ([isThere, sign, text, colour]) =>
          isThere && (
            <li key={text}>
              <b class={colour} aria-hidden="true">
                {sign}
              </b>{" "}
              {text}
            </li>
          ),
      )}
    </ul>
  );
};
