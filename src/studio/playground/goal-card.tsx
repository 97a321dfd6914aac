import { useComputed, useSignal, useSignalEffect } from "@preact/signals";
import type { JSX } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import type { ShownGoal } from "../../tools/lesson-engine/playground/clip.ts";
import { progress } from "../course/progress.ts";
import { Button } from "../page/controls.tsx";
import type { Standing } from "./playground-store.ts";
import type { PlayProps } from "./stage.tsx";

export interface GoalProps extends PlayProps {
  /** A single goal between two steps. `onDone` goes on with the lesson. */
  readonly single?: { readonly id: string; onDone(): void } | undefined;
}

const headlines: { readonly [Name in Exclude<Standing, "open">]: string } = {
  won: "You did it!",
  shown: "That is one way.",
  "seen through": "Right: it can't be done.",
};

const tryFirst = "Try it first.";

const GoalTabs = ({ store }: PlayProps): JSX.Element => {
  const { goals: won } = progress.of(store.lessonId);
  return (
    <ol class="goal-tabs" aria-label="Goals">
      {[...store.playground.goals, undefined].map((goal, at) => (
        <li key={goal?.id}>
          <Button isPressed={goal === store.goal.value} onClick={() => store.chooseGoal(goal?.id)}>
            {goal !== undefined && (
              <span class={won.includes(goal.id) ? "mark is-won" : "mark"}>{won.includes(goal.id) ? "✔" : at + 1}</span>
            )}
            {goal === undefined ? "Free play" : <span class="title">{goal.title}</span>}
          </Button>
        </li>
      ))}
    </ol>
  );
};

const Outcome = ({
  store,
  goal,
  standing,
  single,
}: GoalProps & { readonly goal: ShownGoal; readonly standing: keyof typeof headlines }): JSX.Element => {
  const { goals } = store.playground;
  const next = goals[goals.indexOf(goal) + 1];
  return (
    <>
      <p>
        <b class="headline">{headlines[standing]}</b> {standing !== "seen through" && store.recap} {goal.moral}
      </p>
      <div class="helps">
        {standing === "shown" && (
          <Button class="primary" onClick={() => store.chooseGoal(goal.id)}>
            Now you try
          </Button>
        )}
        <Button
          class={standing === "shown" ? "" : "primary"}
          onClick={single?.onDone ?? (() => store.chooseGoal(next?.id))}
        >
          {single ? "Go on" : next === undefined ? "Play freely" : "Next goal"}
        </Button>
      </div>
    </>
  );
};

/** Every goal has the button for the impossible ones, so that it gives nothing away. */
const Task = ({ store, goal }: PlayProps & { readonly goal: ShownGoal }): JSX.Element => {
  const help = useSignal("");
  const coaching = useComputed(() => store.playback.beat.value?.coaching ?? "");
  useSignalEffect(() => {
    if (store.playback.session.value.goal === goal.id && help.peek() === tryFirst) help.value = "";
  });
  const doubt = (): void => {
    if (!store.tried.has(goal.id)) help.value = tryFirst;
    else if (goal.isImpossible) store.seeThrough();
    else help.value = `It can be done. ${goal.hint}`;
  };
  const hint = (): void => {
    help.value = goal.hint;
  };
  return (
    <>
      <p>
        {goal.text} {coaching.value !== "" && <span class="coaching">{coaching}</span>}{" "}
        {help.value !== "" && <span class="hint">{help}</span>}
      </p>
      <div class="helps">
        <Button onClick={hint}>Hint</Button>
        {goal.hasSolution && <Button onClick={() => store.demonstrate()}>Show me</Button>}
        {store.playground.goals.some(({ isImpossible }) => isImpossible) && (
          <Button onClick={doubt}>It can't be done</Button>
        )}
      </div>
    </>
  );
};

const Demonstration = ({ store }: PlayProps): JSX.Element => {
  const { captions, untilUs } = store.demonstration.value!;
  const goal = store.goal.value!;
  const nowUs = store.playback.nowUs.value;
  const caption = captions.findLast(({ atUs }) => atUs <= nowUs)?.text ?? goal.text;
  return (
    <>
      <p>
        <b class="headline">{nowUs >= untilUs && goal.isImpossible ? "It can't be done." : "Watch:"}</b>{" "}
        {nowUs >= untilUs && goal.isImpossible ? goal.moral : caption}
      </p>
      <div class="helps">
        <Button onClick={() => store.chooseGoal(goal.id)}>Let me try</Button>
      </div>
    </>
  );
};

const Body = ({ store, single }: GoalProps): JSX.Element => {
  const goal = store.goal.value;
  const standing = store.standing.value;
  if (goal === undefined) return <p>{store.playground.caption}</p>;
  if (standing !== "open") return <Outcome store={store} goal={goal} standing={standing} single={single} />;
  return store.demonstration.value === undefined ? (
    <Task key={goal.id} store={store} goal={goal} />
  ) : (
    <Demonstration store={store} />
  );
};

/** The goals, the present one with its help, and the news that it is reached. */
export const GoalCard = ({ store, single }: GoalProps): JSX.Element => {
  const card = useRef<HTMLDivElement>(null);
  const standing = store.standing.value;
  // Until a goal has loaded, the store still has the earlier one.
  const wanted = store.playground.goals.find(({ id }) => id === single?.id);
  // On a phone, the winning move may have been made far below the card.
  useLayoutEffect(() => {
    if (standing !== "open") card.current!.scrollIntoView({ block: "nearest" });
  }, [standing]);
  return (
    <section class="goals" aria-label="Goal">
      {wanted !== undefined && <h2>Try it yourself: {wanted.title}</h2>}
      {wanted === undefined && store.playground.goals.length > 0 && <GoalTabs store={store} />}
      <div ref={card} class="card goal" data-standing={standing} aria-live="polite">
        {wanted === undefined || wanted === store.goal.value ? (
          <Body store={store} single={single} />
        ) : (
          <p>{wanted.text}</p>
        )}
      </div>
    </section>
  );
};
