// The shapes that the course's illustrations are made of. course.css gives them their colours and their motion.
import type { ComponentChildren, JSX } from "preact";
import { faces } from "../../tools/lesson-engine/draw/draw-character.ts";

interface Placed {
  readonly x: number;
  readonly y: number;
}

/** Moves the origin of its children. */
export const At = ({ x, y, children }: Placed & { readonly children: ComponentChildren }): JSX.Element => (
  <g transform={`translate(${x} ${y})`}>{children}</g>
);

interface MessageProps {
  /** The route, as the data of an SVG path. */
  readonly path: string;
  /** The share of the animation's cycle by which the message is late. */
  readonly delay?: number;
  readonly shape?: "dot" | "letter";
}

/** A route with a message on it. Without motion, the message rests halfway. */
export const Message = ({ path, delay = 0, shape = "dot" }: MessageProps): JSX.Element => (
  <>
    <path class="route" d={path} />
    <g class="travelling" style={{ offsetPath: `path("${path}")`, "--delay": delay }}>
      {shape === "dot" ? (
        <circle class="solid" r="5.5" />
      ) : (
        <>
          <rect class="paper" x="-13" y="-9" width="26" height="18" rx="3" />
          <path class="accent" d="M-9-5 0 2 9-5" />
        </>
      )}
    </g>
  </>
);

export const Cross = (place: Placed): JSX.Element => (
  <At {...place}>
    <path class="fault" d="M-7-7 7 7M7-7-7 7" />
  </At>
);

export const Crown = (place: Placed): JSX.Element => (
  <At {...place}>
    <path class="gold" d="M-13 0-16-17-7-10 0-21 7-10 16-17 13 0Z" />
  </At>
);

interface ServerProps extends Placed {
  readonly mood?: keyof typeof faces;
  readonly size?: number;
}

export const Server = ({ x, y, mood = "glad", size = 1 }: ServerProps): JSX.Element => (
  <g transform={`translate(${x} ${y}) scale(${size})`} class={mood}>
    <rect class="paper" x="-24" y="-22" width="48" height="46" rx="11" />
    <path class="ink" d={faces[mood]} />
    <path class="ink thin" d="M-24 12h48" />
    <circle class="solid" cx="13" cy="17.5" r="2.2" />
  </g>
);

/** A short text in a circle. */
export const Badge = ({ text, ...place }: Placed & { readonly text: string }): JSX.Element => (
  <At {...place}>
    <circle class="solid" r="11" />
    <text class="on-solid">{text}</text>
  </At>
);

/** A speech bubble whose tip is at the given place. */
export const Bubble = ({ text, ...place }: Placed & { readonly text: string }): JSX.Element => {
  const half = 12 + text.length * 4.2;
  return (
    <At {...place}>
      <g class="floating">
        <path
          class="paper"
          d={`M0 0-6-8H${10 - half}q-10 0-10-10v-8q0-10 10-10H${half - 10}q10 0 10 10v8q0 10-10 10H6Z`}
        />
        <text y="-22">{text}</text>
      </g>
    </At>
  );
};
