/* A group that is large enough to show how a rumor spreads. Cem crashes, and Ann is the first to suspect him. */

import { network, stack } from "../../../model/index.ts";
import {
  allArrive,
  at,
  crashes,
  drains,
  fires,
  type LessonRun,
  type Move,
  summary,
} from "../../../tools/lesson-engine/index.ts";
import { scenario } from "../../../tools/simulator/index.ts";
import { watching } from "../detectors/watching.setup.ts";
import { followed } from "./membership.picture.ts";
import { members, periodMs, rumorPicture } from "./rumor.picture.ts";
import { noResurrection } from "./swim.properties.ts";
import { swim } from "./swim.ts";

/** Whom each member pings, period by period. These stand for random choices. Cem is down, and has a dash. */
const targets = [
  "Cem Dia - Fay Hal Bob Ann Eli",
  "Eli Fay - Gus Bob Hal Dia Fay",
  "Bob Hal - Fay Ann Gus Eli Dia",
  "Gus Dia - Hal Fay Bob Ann Gus",
];

const running = [...members.keys()].filter((node) => node !== followed);

const startsPeriod = (period: number): Move =>
  at(periodMs * (period + 1), ...running.map((node) => fires(`p${node}`, "period")));

/** The pings of a period, and their acks. */
export const gossipPeriod = (period: number): readonly Move[] => [startsPeriod(period), allArrive(), allArrive()];

export const unansweredPing: Move = summary(
  "Cem crashes, and Ann's ping gets no ack",
  crashes(`p${followed}`),
  startsPeriod(0),
  drains(),
);

export const largerGroup: Omit<LessonRun, "steps"> = {
  scenario: scenario({
    id: "membership/rumor",
    title: "A rumor spreads among eight members",
    model: { network: "fair-loss", nodes: "crash-stop", timing: "asynchronous" },
    parameters: {},
    setup: () => ({
      ...watching(
        members.length,
        stack(swim({ periodMs, selection: "random", known: "members" }), { links: network() }),
      ),
      properties: [noResurrection("SW4")],
    }),
  }),
  picture: rumorPicture,
  ring: {},
  decisions: targets.flatMap((row, count) =>
    running.map((which) => {
      const others = members.filter((_, node) => node !== which);
      return { name: "/member", which, count, value: others.indexOf(row.split(" ")[which]!) };
    }),
  ),
};
