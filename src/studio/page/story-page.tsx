import type { JSX } from "preact";
import { useLayoutEffect, useMemo } from "preact/hooks";
import { Button, Check, counted, Messages, type StoreProps } from "./controls.tsx";
import { DiagramView } from "./diagram-view.tsx";
import { Legend } from "./legend.tsx";
import { PlaybackBar } from "./playback-bar.tsx";
import type { RunStore } from "./run-store.ts";
import { type Chapter, StaleReadStory } from "./story.ts";

const steps = ["Watch", "Break it", "See why", "Fix it"];

interface Caption {
  readonly step: number;
  readonly title: string;
  readonly text: string;
  readonly verdict?: "holds" | "violated";
}

const captionOf = (chapter: Chapter, { view }: RunStore): Caption => {
  const { operations = [], marks = [], linearization = [] } = view.scene.value ?? {};
  const atFault = operations.filter(({ call }) => marks.some(({ event }) => event === call));
  const read = atFault.findLast(({ node }) => node === 0);
  const write = atFault.findLast(({ node }) => node !== 0);
  const captions: { readonly [C in Chapter]: Caption } = {
    running: {
      step: 0,
      title: "A Raft cluster is running in this tab",
      text: "Each line is a server, each arrow a message, and time goes right. At the bottom, one client writes 1, 2, 3 … and another one reads at the leader, s1. What if the network fails?",
    },
    "cut off": {
      step: 1,
      title: "s1 is cut off, and does not know it",
      text: "Its messages are dropped, so the others elect a new leader. Then there are two leaders, each in its own term. Raft allows that. Watch what the reader gets.",
    },
    "stale read": {
      step: 2,
      title: "✘ A stale read",
      text: `${write?.text} had completed under the new leader. But s1 still believes that it leads, and answered a later read with the old value ${read?.result}. No order of the operations explains this: the history is not linearizable.`,
      verdict: "violated",
    },
    repaired: {
      step: 3,
      title: "The same seed, the same cut, one rule more",
      text: "Now a leader answers a read only after a majority has confirmed that it still leads. s1 cannot reach a majority, so its read waits.",
    },
    consistent: {
      step: 3,
      title: "✔ The read waits, and is right",
      text: `It returned once the network had healed. Each of the run’s ${counted(linearization.length, "operation")} has a point, in green, at which it can have taken effect: the history is linearizable.`,
      verdict: "holds",
    },
  };
  return captions[chapter];
};

const Actions = ({ story, store }: StoreProps & { readonly story: StaleReadStory }): JSX.Element => {
  const chapter = story.chapter.value;
  const isFirst = chapter === "running";
  // "Cut off the leader" and "Start again" are the same button element, so that it keeps the focus.
  return (
    <div class="actions">
      {!isFirst && (
        <div class={chapter === "stale read" ? "switch urged" : "switch"}>
          <Check
            label="Fix it: the leader asks a majority before it answers a read (ReadIndex)"
            value={story.confirmsReads.value}
            onChange={(isOn) => story.setConfirmsReads(isOn)}
          />
        </div>
      )}
      <Button
        class={isFirst ? "danger" : ""}
        whyNot={store.summary.value === null ? "The cluster is starting." : ""}
        onClick={() => (isFirst ? story.cutOff() : story.begin())}
      >
        {isFirst ? "Cut off the leader" : "Start again"}
      </Button>
    </div>
  );
};

const Onward = ({ inspect }: { readonly inspect: string }): JSX.Element => (
  <div class="onward">
    <a class="card scenario" href="#lessons">
      <b>Take the course →</b> <small>From one lost message to Raft, step by step.</small>
    </a>
    <a class="card scenario" href="#lesson/leader-election">
      <b>Why two leaders? →</b> <small>The lesson on leader election and split brain.</small>
    </a>
    <a class="card scenario" href={inspect}>
      <b>Inspect this run →</b> <small>Every message, and the state of each server.</small>
    </a>
    <a class="card scenario" href="#lab">
      <b>Break something else →</b> <small>Paxos, two-phase commit, clocks, Byzantine generals …</small>
    </a>
    <p class="card scenario">
      <b>Open your own protocol</b>{" "}
      <small>
        <code>npx quorate studio FILE.ts</code>
      </small>
    </p>
  </div>
);

/** The tour: a cluster that runs, and the button that breaks it. */
export const StoryPage = ({ store }: StoreProps): JSX.Element => {
  const { view } = store;
  const story = useMemo(() => new StaleReadStory(store), [store]);
  useLayoutEffect(() => {
    void story.resume();
    return view.playhead.subscribe((playheadMs) => story.follow(playheadMs));
  }, [story, view]);
  const { step, title, text, verdict } = captionOf(story.chapter.value, store);
  const inspect = `#${store.summary.value?.replay ?? "story"}`;
  return (
    <main class="story">
      <div class="hero">
        <div>
          <div class="row">
            <ol class="tour" aria-label="Tour">
              {steps.map((name, at) => (
                <li key={name} aria-current={at === step ? "step" : undefined}>
                  {at + 1} {name}
                </li>
              ))}
            </ol>
            <a class="shortcut" href={inspect}>
              Inspect this run →
            </a>
            <a class="shortcut" href="#lessons">
              Take the course →
            </a>
          </div>
          <div role="status">
            <h1 class={verdict}>{title}</h1>
            <p>{text}</p>
          </div>
        </div>
        <Actions story={story} store={store} />
      </div>
      <Messages store={store} />
      <section class="card figure" aria-label="Diagram">
        {view.scene.value !== null && (
          <>
            <DiagramView
              store={store}
              label="Space-time diagram of the cluster. Each server is a line, each message an arrow."
            />
            <div class="row key">
              <Legend scene={view.scene.value} />
              <small>Heartbeats are folded.</small>
            </div>
            <PlaybackBar view={view} />
          </>
        )}
      </section>
      <Onward inspect={inspect} />
    </main>
  );
};
