import type { JSX } from "preact";
import { At, Badge, Bubble, Cross, Crown, Message, Server } from "./picture-parts.tsx";

const Networks = (): JSX.Element => (
  <>
    <ellipse class="wash" cx="160" cy="204" rx="136" ry="10" />
    <Message path="M92 116Q160 56 222 112" shape="letter" />
    <Message path="M222 160Q186 184 146 176" shape="letter" delay={0.5} />
    <Cross x={130} y={172} />
    <rect class="paper" x="36" y="104" width="54" height="96" rx="11" />
    <rect class="wash" x="43" y="116" width="40" height="66" rx="4" />
    <path class="ink" d="M57 191h12" />
    <path class="solid" d="M63 161c-21-14-11-28 0-18 11-10 21 4 0 18Z" />
    <Bubble x={63} y={94} text="Hello?" />
    <Server x={256} y={169} size={1.3} />
    <rect class="paper" x="225" y="112" width="62" height="22" rx="8" />
    <rect class="paper" x="225" y="84" width="62" height="22" rx="8" />
    <path class="accent" d="M236 95h20M236 123h20M274 95h1M274 123h1" />
  </>
);

const Camp = ({ x, y }: { readonly x: number; readonly y: number }): JSX.Element => (
  <At x={x} y={y}>
    <path class="ink" d="M0-38v-26" />
    <path class="solid" d="M1-65l23 8-23 8Z" />
    <path class="paper" d="M-28 0 0-40 28 0Z" />
    <path class="solid" d="M-9-1 0-20 9-1Z" />
  </At>
);

const Models = (): JSX.Element => (
  <>
    <circle class="wash" cx="160" cy="46" r="20" />
    <path class="wash" d="M-20 240V176Q58 104 124 180T196 180Q262 104 340 176V240Z" />
    <path class="wash" d="M-20 240V214Q160 180 340 214V240Z" />
    <Message path="M84 122Q160 66 236 122" shape="letter" />
    <Camp x={54} y={146} />
    <Camp x={266} y={146} />
    <path class="paper" d="M124 214v-60h8v7h7v-7h8v22h26v-22h8v7h7v-7h8v60Z" />
    <path class="solid" d="M151 213v-14a9 9 0 0 1 18 0v14Z" />
    <path class="ink" d="M135 172v7M185 172v7" />
  </>
);

const Clock = ({ x, hour, minute }: Readonly<Record<"x" | "hour" | "minute", number>>): JSX.Element => (
  <At x={x} y={52}>
    <path class="ink thin" d="M0 28v142" />
    <circle class="paper" r="28" />
    <path class="ink thin" d="M0-23v3M23 0h-3M0 23v-3M-23 0h3" />
    <path class="ink" d="M0 0v-12" transform={`rotate(${hour * 30})`} />
    <g transform={`rotate(${minute * 6})`}>
      <path class="accent turning" d="M0 0v-18" style={{ animationDuration: `${12 + x / 40}s` }} />
    </g>
  </At>
);

const Time = (): JSX.Element => (
  <>
    <Clock x={64} hour={10} minute={8} />
    <Clock x={160} hour={9.8} minute={0} />
    <Clock x={256} hour={10.3} minute={20} />
    <Message path="M64 104 160 128" />
    <Message path="M160 160 256 184" delay={0.5} />
    <Badge x={64} y={104} text="1" />
    <Badge x={160} y={128} text="2" />
    <Badge x={160} y={160} text="3" />
    <Badge x={256} y={184} text="4" />
  </>
);

const Broadcast = (): JSX.Element => (
  <>
    <At x={160} y={126}>
      <circle class="wash rippling" r="78" />
      <circle class="wash" r="50" />
    </At>
    <Message path="M160 126 56 62" />
    <Message path="M160 126 264 62" delay={0.08} />
    <Message path="M160 126 56 186" delay={0.16} />
    <Message path="M160 126 264 186" delay={0.04} />
    <Server x={160} y={126} size={1.1} />
    <Server x={56} y={62} size={0.85} />
    <Server x={264} y={62} size={0.85} />
    <Server x={56} y={186} size={0.85} />
    <Server x={264} y={186} size={0.85} mood="crashed" />
    <Bubble x={160} y={92} text="Hi, all!" />
  </>
);

const Copy = ({ x, value }: { readonly x: number; readonly value: string }): JSX.Element => (
  <At x={x} y={120}>
    <path class="paper" d="M-28-26v52a28 10 0 0 0 56 0v-52" />
    <ellipse class="paper" cy="-26" rx="28" ry="10" />
    <ellipse class="solid" cy="-26" rx="16" ry="4" />
    <text y="9">{value}</text>
  </At>
);

const Replication = (): JSX.Element => (
  <>
    <rect class="wash" x="24" y="62" width="180" height="106" rx="30" />
    <rect class="wash" x="116" y="74" width="180" height="106" rx="30" />
    <Message path="M114 44Q74 50 68 94" />
    <Message path="M114 44Q154 50 160 94" delay={0.08} />
    <Message path="M160 152Q166 192 206 198" delay={0.5} />
    <Message path="M252 152Q246 192 206 198" delay={0.58} />
    <Copy x={68} value="new" />
    <Copy x={160} value="new" />
    <Copy x={252} value="old" />
    <rect class="solid" x="82" y="26" width="64" height="26" rx="13" />
    <text class="on-solid" x="114" y="39">
      write
    </text>
    <rect class="solid" x="174" y="190" width="64" height="26" rx="13" />
    <text class="on-solid" x="206" y="203">
      read
    </text>
  </>
);

const Log = ({ y, length }: { readonly y: number; readonly length: number }): JSX.Element => (
  <At x={96} y={y}>
    {["A", "B", "C", "D", "E"].map((entry, at) => (
      <At key={entry} x={at * 40 + 16} y={0}>
        <rect class="route" x="-16" y="-16" width="32" height="32" rx="7" />
        {at < length && (
          <g class={at === length - 1 ? "appearing" : undefined} style={{ "--delay": y / 400 }}>
            <rect class={at < 4 ? "solid" : "paper"} x="-17" y="-17" width="34" height="34" rx="8" />
            <text class={at < 4 ? "on-solid" : undefined}>{entry}</text>
          </g>
        )}
      </At>
    ))}
  </At>
);

const Consensus = (): JSX.Element => (
  <>
    <rect class="wash" x="16" y="42" width="288" height="116" rx="20" />
    <Crown x={54} y={53} />
    <Server x={54} y={72} size={0.85} />
    <Server x={54} y={128} size={0.85} />
    <Server x={54} y={192} size={0.85} mood="puzzled" />
    <Log y={72} length={5} />
    <Log y={128} length={4} />
    <Log y={192} length={2} />
  </>
);

const Scale = (): JSX.Element => (
  <At x={160} y={120}>
    <circle class="track" r="84" />
    <g class="turning" style={{ animationDuration: "60s" }}>
      {Array.from({ length: 15 }, (_, at) => at * 24 + (at % 3) * 5).map((angle) => (
        <rect key={angle} class="solid" x="-4" y="-88" width="8" height="8" rx="2" transform={`rotate(${angle})`} />
      ))}
    </g>
    {["M0 0 0-84", "M0 0 80-26", "M0 0 49 68", "M0 0-49 68", "M0 0-80-26"].map((path, at) => (
      <Message key={path} path={path} delay={at / 5} />
    ))}
    <Server x={0} y={-84} size={0.75} />
    <Server x={80} y={-26} size={0.75} />
    <Server x={49} y={68} size={0.75} />
    <Server x={-49} y={68} size={0.75} />
    <Server x={-80} y={-26} size={0.75} />
    <circle class="paper" r="20" />
    <path class="accent" d="M-2 0a5 5 0 1 0 0 .1M-2 0h13v5M6 0v4" />
  </At>
);

const Lecture = (): JSX.Element => (
  <>
    <path class="ink" d="M104 170 88 216M216 170l16 46" />
    <rect class="paper" x="44" y="32" width="232" height="140" rx="12" />
    <path class="ink thin" d="M96 52v100M160 52v100M224 52v100" />
    <Message path="M96 64 160 88 224 104" />
    <Message path="M224 116 96 142" delay={0.5} />
  </>
);

const scenes: { readonly [chapterId: string]: () => JSX.Element } = {
  networks: Networks,
  models: Models,
  time: Time,
  broadcast: Broadcast,
  replication: Replication,
  consensus: Consensus,
  scale: Scale,
};

/** The illustration of a chapter. A chapter without its own, such as a lecturer's, gets a blackboard. */
export const ChapterPicture = ({ id }: { readonly id: string }): JSX.Element => {
  const Scene = scenes[id] ?? Lecture;
  return (
    <svg class="illustration" viewBox="0 0 320 240" aria-hidden="true">
      <Scene />
    </svg>
  );
};

/** A cluster of five. A tear in the network has cut one server off. */
export const CoverPicture = (): JSX.Element => (
  <svg class="illustration" viewBox="0 0 440 380" aria-hidden="true">
    <circle class="wash" cx="214" cy="204" r="168" />
    <circle class="track" cx="214" cy="204" r="126" />
    <Message path="M214 78 94 165" shape="letter" />
    <Message path="M214 78 140 306" shape="letter" delay={0.12} />
    <Message path="M214 78 288 306" shape="letter" delay={0.24} />
    <Message path="M214 78 298 128" delay={0.06} />
    <path class="fault" d="M326 52l-18 26 12 14-22 26 12 16-16 26 14 16-6 28 22 6 4 24 24-4 14 22 20-10 22 18" />
    <Crown x={214} y={50} />
    <Server x={214} y={78} size={1.3} />
    <Server x={94} y={165} size={1.2} />
    <Server x={140} y={306} size={1.2} />
    <Server x={288} y={306} size={1.2} />
    <Server x={356} y={172} size={1.2} mood="puzzled" />
    <Bubble x={374} y={134} text="Anyone?" />
    <Bubble x={78} y={128} text="Agreed!" />
  </svg>
);
