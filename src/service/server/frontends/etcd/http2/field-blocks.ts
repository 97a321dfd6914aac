import type { Field } from "./fields.ts";
import { demand, type Frame, flags, frameTypes, uint31At, unpadded } from "./frames.ts";
import { fieldsTooLarge, HpackDecoder } from "./hpack-decoder.ts";
import { fieldBytesMax, fieldBytesPerWeight, fragmentsMax } from "./limits.ts";

export const priorityBytes = 5;

export interface FieldBlock {
  readonly streamId: number;
  readonly endsStream: boolean;
  /** Priorities are ignored, but RFC 7540 makes this one an error. */
  readonly dependsOnItself: boolean;
  fields: readonly Field[];
  /** See `fieldBytesPerWeight`. */
  weight: number;
}

/** Joins HEADERS and CONTINUATION frames, and decodes them (RFC 9113, sections 4.3, 6.2 and 6.10). */
export class FieldBlocks {
  readonly #decoder = new HpackDecoder();
  #open: FieldBlock | null = null;
  #fragments: Buffer[] = [];

  get isInBlock(): boolean {
    return this.#open !== null;
  }

  /** Call this for every frame. @throws Violation. */
  checkOrder({ type, streamId }: Frame): void {
    const continues = type === frameTypes.continuation;
    const isInOrder = this.#open === null ? !continues : continues && streamId === this.#open.streamId;
    demand(isInOrder, "protocol", "the frames of a field block are not contiguous");
  }

  /** Returns the block once it is complete. @throws Violation. */
  add(frame: Frame): FieldBlock | null {
    const fragment = frame.type === frameTypes.headers ? this.#begin(frame) : frame.payload;
    const isLast = (frame.flags & flags.endHeaders) !== 0;
    const isOnly = isLast && this.#fragments.length === 0;
    if (!isOnly) this.#keep(fragment);
    if (!isLast) return null;
    const block = this.#open!;
    this.#open = null;
    block.fields = this.#decoder.decode(isOnly ? fragment : Buffer.concat(this.#fragments.splice(0)));
    block.weight = Math.ceil(block.fields.reduce((sum, { bytes }) => sum + bytes, 0) / fieldBytesPerWeight) || 1;
    return block;
  }

  #begin(frame: Frame): Buffer {
    const { streamId } = frame;
    const hasPriority = (frame.flags & flags.priority) !== 0;
    const payload = unpadded(frame, hasPriority ? priorityBytes : 0);
    const dependsOnItself = hasPriority && uint31At(payload, 0) === streamId;
    const endsStream = (frame.flags & flags.endStream) !== 0;
    this.#open = { streamId, endsStream, dependsOnItself, fields: [], weight: 1 };
    return hasPriority ? payload.subarray(priorityBytes) : payload;
  }

  #keep(fragment: Buffer): void {
    const count = this.#fragments.push(Buffer.from(fragment));
    const bytes = this.#fragments.reduce((sum, { length }) => sum + length, 0);
    demand(count <= fragmentsMax, "enhanceYourCalm", "the header fields of a request come in too many frames");
    demand(bytes <= fieldBytesMax, "enhanceYourCalm", fieldsTooLarge);
  }
}
