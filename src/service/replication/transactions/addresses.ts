/* Says where the containers that a transaction has reached are in the state: as steps, and as text for an error. */
import { describe } from "../../../model/index.ts";
import { propertyPath } from "../../../model/plain/refusal.ts";
import { plainBytes } from "../plain-bytes.ts";
import { MachineStateError } from "../state-machine.ts";
import { COPY, FIND, FIND_KEY, SAME, type Step } from "./changes.ts";
import { type AnyMap, isContainer } from "./containers.ts";
import { originalOf, type Twin, twinOf } from "./twin.ts";

const keptObject = (): MachineStateError =>
  new MachineStateError(
    "it uses a part of the state that it has kept from an earlier call. Keep such parts only in the state, and get them from the argument",
  );

/** Only a Map can name a wrong place: it hands out whatever user code has put into it. */
const isInParent = ({ draft, parent, key, isKey, original, round }: Twin): boolean =>
  round === draft.round &&
  parent !== null &&
  (parent.kind !== "map" || isKey || (parent.original as AnyMap).get(originalOf(key)) === original);

/** The steps that find containers of the unchanged state. */
export class Addresses {
  readonly steps: Step[] = [];
  /** An estimate of the encoded size of the keys in the steps. */
  bytes = 0;
  readonly #handles: Map<Twin, number>;

  constructor(root: Twin) {
    this.#handles = new Map([[root, 0]]);
  }

  /** @throws MachineStateError if this transaction has not reached the twin from the root. */
  handleOf(twin: Twin): number {
    const unknown: Twin[] = [];
    for (let above = twin; !this.#handles.has(above); above = above.parent!) {
      if (!isInParent(above) || unknown.length > above.draft.reached.length) throw keptObject();
      unknown.push(above);
    }
    for (const below of unknown.reverse()) {
      const { parent, key, isKey } = below;
      const place = isContainer(key) ? [SAME, this.handleOf(twinOf(key)!)] : key;
      this.bytes += plainBytes(place);
      this.#handles.set(below, this.steps.push([isKey ? FIND_KEY : FIND, this.#handles.get(parent!)!, place]));
    }
    return this.#handles.get(twin)!;
  }

  /** The handle of a new container with the contents of an original. */
  handleOfCopy(twin: Twin): number {
    const handle = this.handleOf(twin);
    return this.steps.push([COPY, handle]);
  }
}

const stepsShownMax = 12;

const pathInParent = (path: string, { parent, key, isKey }: Twin): string => {
  if (isKey) return `${path}.keys()[${key}]`;
  if (parent!.kind === "object") return propertyPath(path, key as string);
  return parent!.kind === "array" ? `${path}[${key}]` : `${path}.get(${describe(key, 40)})`;
};

/** A path such as `state.users.get("ann")`. */
export const pathOf = (twin: Twin): string => {
  const below: Twin[] = [];
  let above = twin;
  for (; above.parent !== null && below.length < stepsShownMax; above = above.parent) below.push(above);
  return below.reduceRight(pathInParent, above.parent === null ? "state" : "…");
};
