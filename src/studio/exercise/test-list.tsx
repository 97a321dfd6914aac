import type { JSX } from "preact";
import {
  blockedText,
  importsText,
  resultWord,
  scoreText,
  type TestGrade,
  undecidedResult,
} from "../../course/grading/grade.ts";
import { sentenceOf } from "../../tools/trace/index.ts";
import { Button, marks, NumberField } from "../page/controls.tsx";
import type { Checking } from "./checking.ts";
import { type ExerciseProps, WithPlaces } from "./with-places.tsx";

const seedMax = 2 ** 31 - 1;

const isRunning = ({ test, result }: TestGrade, checking: Checking | undefined): boolean =>
  result === undefined && checking?.state.value === "running" && checking.begun.value.includes(test.name);

const Row = ({ store, grade }: ExerciseProps & { readonly grade: TestGrade }): JSX.Element => {
  const { test, result, score } = grade;
  const checking = store.checking.value?.subject;
  const isLeftOut = test.stage === "processes";
  const outcome = isLeftOut ? undefined : result?.outcome;
  const open = (): void => {
    store.show("Counterexample");
    void checking!.open(result!);
  };
  return (
    <li data-test={test.name} data-outcome={outcome}>
      <b class={outcome} role="img" aria-label={isRunning(grade, checking) ? "running" : resultWord(outcome && result)}>
        {outcome === undefined ? (isRunning(grade, checking) ? "…" : "–") : marks[outcome]}
      </b>
      <div>
        <b>{test.name}</b> {test.text}
        {isLeftOut && <small>Left out: a browser can't start real processes. This test has no points.</small>}
        {outcome !== undefined && (
          <small class={outcome === "holds" ? "" : "reason"}>
            {outcome === "unknown" && "Undecided: "}
            <WithPlaces store={store} text={sentenceOf(result!.summary)} />
          </small>
        )}
        {outcome === "violated" && result!.property !== undefined && <Button onClick={open}>Show the run</Button>}
      </div>
      <span>{test.points > 0 && `${score} / ${test.points}`}</span>
    </li>
  );
};

/** The score in one line. */
export const Score = ({ store }: ExerciseProps): JSX.Element => {
  const { subject: checking, version } = store.checking.value ?? {};
  if (checking === undefined) return <p class="score" role="status" />;
  const tests = checking.grades.value;
  const state = checking.state.value;
  const ended = tests.filter(({ result }) => result !== undefined).length;
  const remarks = [
    state === "running" && `${ended} of ${tests.length} tests have ended`,
    state === "stopped" && "stopped",
    state === "done" && undecidedResult({ tests }) !== undefined && "undecided: may be too low",
    version !== store.workspace.version.value && "before your last change",
  ].filter(Boolean);
  return (
    <p class="score" role="status" data-state={state}>
      <b>{scoreText({ tests })}</b> <small>{remarks.join(" · ")}</small>
    </p>
  );
};

export const TestList = ({ store }: ExerciseProps): JSX.Element => {
  const { subject: checking, imports } = store.checking.value ?? {};
  const tests =
    checking?.grades.value ??
    store.exercise.tests.map((test) => ({ test, result: undefined, score: 0, blockedBy: [] }));
  const setSeed = (seed: number): void => {
    store.seed.value = seed;
  };
  return (
    <div class="tests">
      <ol>
        {tests.map((grade) => (
          <Row key={grade.test.name} store={store} grade={grade} />
        ))}
      </ol>
      <p>{blockedText({ tests })}</p>
      <p>{importsText(imports)}</p>
      <div class="row">
        <NumberField label="Seed" value={store.seed.value} min={0} max={seedMax} step={1} onChange={setSeed} />
        <small>The seed selects the random runs of the next check. Your teacher may grade with another one.</small>
      </div>
    </div>
  );
};
