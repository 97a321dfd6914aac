import { assert, seeded } from "../../../../model/index.ts";
import { drawViews } from "../../../../tools/lesson-engine/draw/draw-views.ts";
import { printPalette } from "../../../../tools/lesson-engine/draw/palette.ts";
import type { Venue } from "../../../../tools/lesson-engine/playground/arena.ts";
import type { Clip, Session } from "../../../../tools/lesson-engine/playground/clip.ts";
import { playClip } from "../../../../tools/lesson-engine/playground/play-clip.ts";
import type { Setting } from "../../../../tools/lesson-engine/playground/playground.ts";
import { goalSeed } from "../../../../tools/lesson-engine/playground/session-link.ts";
import { markupOf } from "../../../../tools/trace/svg/markup.ts";
import { rawTextsIn } from "./raw-texts.ts";

const valuesOf = (setting: Setting): readonly (number | string | boolean)[] => {
  if (setting.kind !== "slider") return setting.kind === "rule" ? [true, false] : setting.options;
  return [setting.min, setting.initial, setting.max];
};

/** Draws settings, and then takes offers or lets time pass. Throws if a clip or its views can't be made. */
export const playAtRandom = (
  venue: Venue,
  goal: string | undefined,
  seed: number,
  turns: number,
): { readonly session: Session; readonly clip: Clip; readonly wasReached: boolean } => {
  const choices = seeded(seed);
  let draws = 0;
  const pick = <Item>(items: readonly Item[]): Item => items[choices.below("pick", 0, draws++, items.length)]!;
  const { settings = [], goals } = venue.playground;
  const unlocked = settings.filter(
    ({ name }) => goal === undefined || goals.find(({ id }) => id === goal)!.unlocks?.includes(name),
  );
  const values = Object.fromEntries(unlocked.map((setting) => [setting.name, pick(valuesOf(setting))]));
  let session: Session = { goal, values, seed: goalSeed, actions: [] };
  let clip = playClip(venue, session, 0, true);
  let wasReached = false;
  for (let turn = 0; turn < turns && clip.limit === ""; turn++) {
    // An event at the very time of the action may withdraw an offer that the last clip ended with.
    const { lanes, messages } = playClip(venue, session, clip.untilUs + 1, true).beats.at(-1)!;
    const offers = [...lanes, ...messages].flatMap((one) => one.offers.filter(({ whyNot }) => whyNot === ""));
    // Requests are preferred, because most runs stand still without them.
    const verb = pick([...new Set(offers.map((offer) => offer.verb)), "request", "request", "deliver", "wait", "wait"]);
    const offer = pick(offers.filter((one) => turn === 0 || one.verb === verb)) as (typeof offers)[number] | undefined;
    const action = offer && { verb: offer.verb, target: offer.target, option: offer.option, atUs: clip.untilUs + 1 };
    if (action !== undefined) session = { ...session, actions: [...session.actions, action] };
    clip = playClip(venue, session, clip.untilUs, false);
    wasReached ||= clip.judgement.isReached;
    const drawn = drawViews(clip.beats.at(-1)!.views, [], 360, printPalette).shapes.map(markupOf);
    const wrong = rawTextsIn(clip)[0] ?? drawn.find((text) => /\b(?:undefined|NaN)\b|can't draw/.test(text));
    assert(wrong === undefined, `after ${JSON.stringify(session)} the page would show: ${wrong}`);
  }
  return { session, clip, wasReached };
};
