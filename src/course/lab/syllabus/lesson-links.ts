/** The lessons of release 0.3.0, in its order. Links that give a number must keep their lesson, so never edit this. */
const releasedOrder = `no-reply rpc two-generals byzantine-generals system-models ntp monotonic-clocks happens-before
  lamport-clocks vector-clocks failure-detectors causal-broadcast total-order quorums leader-election flp paxos
  raft-election raft-log pbft two-phase-commit linearizability eventual-consistency membership`.split(/\s+/);

/** The id of the lesson that a link names, either by its id or by its number in release 0.3.0. */
export const lessonIdOf = (name: string): string => releasedOrder[Number(name) - 1] ?? name;

/**
 * The released steps that have moved, as `"system-models/7": "links/1"`. A key hides any step that has its address
 * today, so a lesson must not use that number again.
 */
const movedSteps: { readonly [released: string]: string } = {
  "system-models/5": "links/1",
  "system-models/6": "links/2",
  "system-models/7": "links/3",
  "system-models/8": "links/4",
  "system-models/9": "links/5",
  "system-models/10": "links/6",
};

/** The lesson and the step that a link opens today. */
export const placeOf = (
  name: string,
  step: string | undefined,
  moved: typeof movedSteps = movedSteps,
): { readonly id: string; readonly step: string | undefined } => {
  const [id = lessonIdOf(name), movedStep = step] = moved[`${lessonIdOf(name)}/${step}`]?.split("/") ?? [];
  return { id, step: movedStep };
};
