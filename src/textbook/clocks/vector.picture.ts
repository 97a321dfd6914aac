import type { EventLabel, Picture } from "../../lesson/index.ts";
import type { TraceEvent } from "../../model/index.ts";
import { hueOf, type Snapshot, type StateView } from "../../simulate/index.ts";
import { people, type Stamped, stampedOf } from "./stamped-events.setup.ts";
import type { Carried } from "./stamped-links.ts";
import { comparisonViews, vectorText, vectorViews } from "./vector.views.ts";
import { isVectorBefore, type VectorStamp } from "./vector-clock.ts";

/** The story compares the events that set the document's title. */
const titlesOf = (events: readonly TraceEvent[]): readonly Stamped<VectorStamp>[] =>
  stampedOf<VectorStamp>(events).filter(({ text }) => text.startsWith("title"));

const eventLabel = (
  event: TraceEvent,
  before: readonly TraceEvent[],
  after: readonly TraceEvent[],
): EventLabel | null => {
  const [own] = stampedOf<VectorStamp>([event]);
  if (own === undefined) return null;
  const [one, other] = titlesOf([...before, event, ...after]).slice(-2);
  const isMarked =
    other !== undefined && [one!.id, other.id].includes(own.id) && !isVectorBefore(one!.stamp, other.stamp);
  return { text: `${own.text} ${vectorText(own.stamp)}`, tone: hueOf(own.node + 1), ...(isMarked && { stamp: "||" }) };
};

const views = (snapshot: Snapshot): readonly StateView[] => {
  const [one, other] = titlesOf(snapshot.events).slice(-2);
  return other === undefined
    ? vectorViews({ ...snapshot, names: people })
    : comparisonViews(people, one!, other, snapshot.atFault.size > 0);
};

/** Three people edit one document. */
export const vectorPicture: Picture = {
  lanes: people,
  legend: "Each dot is an event. Its vector counts events of [Alice, Bob, Carol].",
  message: ({ data, node }) => {
    const { message, stamp } = data as Carried<string, VectorStamp>;
    return { text: `${message} carries ${vectorText(stamp)}`, tone: hueOf(node! + 1) };
  },
  event: eventLabel,
  views,
};
