import type { JSX } from "preact";
import type { Verdict } from "../../tools/checkers/index.ts";
import { titleOf } from "../engine/property-title.ts";
import type { RunVerdict } from "../engine/run-verdicts.ts";
import { counted, marks, Panel, type StoreProps } from "./controls.tsx";

const strengthOfRun = ({ verdict, checks, sentence }: RunVerdict): string => {
  if (verdict === "holds") return `Holds in this run, ${counted(checks, "case")} checked.`;
  return `${verdict === "violated" ? "Violated" : "Undecided"}. ${sentence}`;
};

const strengthOfSearch = (
  { verdict, strength, exercised, clause = "", notTried, adversaryIn }: Verdict,
  scenario?: string,
): string => {
  const runs = counted(strength.runs ?? 0, "random run");
  if (verdict === "violated") return `Violated: counterexample with ${counted(strength.events ?? 0, "event")}.`;
  if (verdict === "unknown") return `Undecided after ${runs}: ${clause}`;
  const where = adversaryIn === scenario ? "choose “Adversary”" : `see ${adversaryIn}`;
  const adversary = adversaryIn === undefined ? "" : ` An adversary can violate it: ${where}.`;
  return `No violation in ${runs} (${counted(exercised, "case")}).${adversary}${notTried === undefined ? "" : ` Not tried: ${notTried}`}`;
};

/** What the last search, or else this run, says about each property, and what it did not try. */
export const PropertyList = ({ store }: StoreProps): JSX.Element => {
  const { verdicts, untried, origin } = store.summary.value!;
  const search = store.search.value;
  const all: readonly (RunVerdict | Verdict)[] = search?.verdicts ?? verdicts;
  return (
    <Panel label="Properties">
      <ul class="properties">
        {all
          .toSorted((a, b) => Number(b.verdict === "violated") - Number(a.verdict === "violated"))
          .map((one) => (
            <li key={one.property}>
              <b class={one.verdict} aria-hidden="true">
                {marks[one.verdict]}
              </b>
              <details>
                <summary>
                  <b>{titleOf(one)}</b>
                  <small>{"strength" in one ? strengthOfSearch(one, store.card.value?.id) : strengthOfRun(one)}</small>
                </summary>
                {one.text} <small>({one.kind})</small>
              </details>
            </li>
          ))}
      </ul>
      {search?.happened.map((sentence) => (
        <p key={sentence}>
          <small>{sentence}</small>
        </p>
      ))}
      <small>
        {origin === "trace"
          ? "Nothing was checked here: a trace only names the violation for which it was saved."
          : `Not tried: ${["other orders of events", ...(search === null ? untried : [])].join(", ")}.`}
      </small>
    </Panel>
  );
};
