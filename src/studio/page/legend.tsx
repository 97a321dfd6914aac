import type { JSX } from "preact";
import { legendOf } from "../../tools/trace/diagram/legend.ts";
import type { Scene } from "../../tools/trace/scene/scene.ts";

export const Legend = ({ scene }: { readonly scene: Scene }): JSX.Element => (
  <ul class="legend" aria-label="Legend">
    {legendOf(scene).map(({ sign, text, colour }) => (
      <li key={text}>
        <b style={{ color: `var(--${colour})` }} aria-hidden="true">
          {sign}
        </b>{" "}
        {text}
      </li>
    ))}
  </ul>
);
