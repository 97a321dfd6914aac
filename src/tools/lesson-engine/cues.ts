/* Divides a step into cues, so that each sentence of its caption appears with the event that it tells. */
import type { Arrow, Frame, Phrase, Point, ShownTask } from "./frame.ts";

/** A stretch of a step, at whose end the page waits for the student. */
export interface Cue {
  /** The words that appear when it starts to play. */
  readonly told: readonly Phrase[];
  /** The sentences that follow without an event of their own. They appear when it has played. */
  readonly afterword: readonly Phrase[];
  /** The row up to which it plays. */
  readonly row: number;
  /** The move that leads on from here. */
  readonly task?: ShownTask;
}

const sentenceEnd = /(?<=(?<!\b(?:e\.g|i\.e|cf|vs|al|etc|Fig|Dr))[.?!][”")]?\s|[。！？])/;

const sentencesOf = (caption: readonly Phrase[]): readonly (readonly Phrase[])[] => {
  const sentences: Phrase[][] = [[]];
  for (const phrase of caption) {
    // The extra letter makes an end of a sentence show at the end of the phrase too.
    const texts = phrase.marks === undefined ? `${phrase.text}x`.split(sentenceEnd) : [`${phrase.text}x`];
    for (const [at, text] of texts.entries()) {
      if (at > 0) sentences.push([]);
      sentences.at(-1)!.push({ ...phrase, text: at === texts.length - 1 ? text.slice(0, -1) : text });
    }
  }
  return sentences.map((one) => one.filter(({ text }) => text !== "")).filter((one) => one.length > 0);
};

/** The rows up to which an event is hidden, at which it can first be seen, and at which it is complete. */
interface Span {
  readonly hidden: number;
  readonly seen: number;
  readonly done: number;
}

/** A dot appears this many rows before its own. */
const dotRows = 0.2;
/** A message can be seen this many rows after its send. */
const arrowRows = 0.3;

const spansOf = (mark: Arrow | Point, startRow: number): readonly Span[] => {
  if ("row" in mark) return [{ hidden: mark.row - dotRows, seen: mark.row, done: mark.row }];
  const { sentRow, endRow, fate } = mark;
  const isOld = sentRow <= startRow;
  if (isOld && fate === "in transit") return [];
  const done = Math.max(endRow, Math.max(sentRow, startRow) + 2 * arrowRows);
  return [{ hidden: Math.max(sentRow, startRow), seen: isOld || fate === "lost" ? done : sentRow + arrowRows, done }];
};

/** Undefined if the sentence names no event of this step. Of several events with one name, the first is enough. */
const spanOf = (sentence: readonly Phrase[], { figure, startRow }: Frame): Span | undefined => {
  const all = [...figure.arrows, ...figure.points];
  const names = sentence
    .map(({ marks = [], isEarlier }) => all.filter(({ id }) => !isEarlier && marks.includes(id)))
    .map((marks) => marks.flatMap((mark) => spansOf(mark, startRow)))
    .filter((spans) => spans.length > 0);
  if (names.length === 0) return undefined;
  return {
    hidden: Math.min(...names.flat().map(({ hidden }) => hidden)),
    seen: Math.max(...names.map((spans) => Math.min(...spans.map(({ seen }) => seen)))),
    done: Math.max(...names.flat().map(({ done }) => done)),
  };
};

interface Passage extends Span {
  readonly told: Phrase[];
  readonly afterword: Phrase[];
}

const passagesOf = (frame: Frame): readonly Passage[] => {
  const { caption, figure, startRow } = frame;
  // The opening sentences speak of the state after the summary with which a step begins.
  const done = figure.summaries.find(({ row }) => row > startRow && row <= startRow + 1)?.row ?? startRow;
  const opening: Passage = { hidden: startRow, seen: startRow, done, told: [], afterword: [] };
  const passages = [opening];
  for (const sentence of sentencesOf(caption)) {
    const span = spanOf(sentence, frame);
    if (span !== undefined) passages.push({ ...span, told: [...sentence], afterword: [] });
    else passages.at(-1)![passages.length === 1 ? "told" : "afterword"].push(...sentence);
  }
  return opening.told.length === 0 && passages.length > 1 ? passages.slice(1) : passages;
};

/** A passage plays its events to their end, unless that would give away an event of a later one. */
const rowOf = ({ seen, done }: Passage, later: readonly Passage[]): number =>
  Math.max(seen, Math.min(done, ...later.flatMap(({ hidden }) => (hidden >= seen ? hidden : []))));

/** The rows of the cues never decrease. The last cue ends the step, and has no task. */
export const cuesOf = (frame: Frame): readonly Cue[] => {
  const endRow = frame.figure.rows - 1;
  if (frame.play !== undefined) return [{ told: frame.caption, afterword: [], row: endRow }];
  const passages = passagesOf(frame);
  const tasks = [...frame.tasks];
  const cues: Cue[] = [];
  /** A task ends the latest cue, or gets a cue without words. */
  const addTasksBefore = (row: number): void => {
    while (tasks[0] !== undefined && tasks[0].row < row) {
      const last = cues.at(-1)?.task === undefined ? cues.pop() : undefined;
      cues.push({ told: [], afterword: [], ...last, row: tasks[0].row, task: tasks.shift()! });
    }
  };
  for (const [at, passage] of passages.entries()) {
    addTasksBefore(passage.seen);
    const wanted = Math.max(cues.at(-1)?.row ?? frame.startRow, rowOf(passage, passages.slice(at + 1)));
    cues.push({ told: passage.told, afterword: passage.afterword, row: Math.min(wanted, tasks[0]?.row ?? endRow) });
  }
  addTasksBefore(Number.POSITIVE_INFINITY);
  const last = cues.at(-1)!.task === undefined ? cues.pop() : undefined;
  return [...cues, { told: [], afterword: [], ...last, row: endRow }];
};
