// A small state machine for testing `withFiles`. It keeps texts in files and an index in its state, and cleans the
// oldest file.
import { hashPlain53 } from "../../../../model/index.ts";
import type { MachineOnVolume, Slicing, StateMachine } from "../../state-machine.ts";
import type { Volume } from "../volume.ts";
import { withFiles } from "../with-files.ts";

interface Place {
  readonly file: number;
  readonly offset: number;
  readonly length: number;
  readonly hash: number;
}

export interface Notes {
  readonly places: Map<string, Place>;
  /** Oldest first. Texts go to the last one. */
  readonly files: number[];
  room: number;
}

/** A command that stores a text, and answers with the previous text. */
export interface Note {
  readonly key: string;
  readonly text: string;
}

const filesMax = 2;

const bytesOf = (text: string): Uint8Array => Uint8Array.from(text, (letter) => letter.charCodeAt(0));
const textOf = (bytes: Uint8Array): string => Array.from(bytes, (byte) => String.fromCharCode(byte)).join("");
const keysOf = ({ places }: Notes): string[] => [...places.keys()].sort();
const view = ({ places, files, room }: Notes): Notes => ({ places: new Map(places), files: [...files], room });

const read = (volume: Volume, { places }: Notes, key: string): string => {
  const place = places.get(key);
  return place === undefined ? "" : textOf(volume.read(place.file, place.offset, place.length));
};

const write = (volume: Volume, fileBytes: number, notes: Notes, { key, text }: Note): void => {
  if (notes.room <= 0) {
    notes.files.push(volume.create());
    notes.room = fileBytes;
  }
  const file = notes.files.at(-1)!;
  notes.room -= text.length;
  notes.places.set(key, {
    file,
    offset: volume.append(file, bytesOf(text)),
    length: text.length,
    hash: hashPlain53(text),
  });
};

/** The state goes into a file, which the next checkpoint no longer needs. */
const checkpointingOn = (volume: Volume): Slicing<Notes> => ({
  view,
  slice(notes) {
    const bytes = bytesOf(JSON.stringify({ ...notes, places: [...notes.places] }));
    const file = volume.create();
    volume.append(file, bytes);
    volume.remove(file);
    return { chunk: [file, bytes.length], next: null };
  },
  restore(_empty, chunk) {
    const [file, length] = chunk as readonly [number, number];
    const { places, files, room } = JSON.parse(textOf(volume.read(file, 0, length)));
    volume.remove(file);
    return { places: new Map(places), files, room };
  },
});

const notesOn = (volume: Volume, fileBytes: number): MachineOnVolume<Notes, Note, string, null, string> => ({
  name: "notes",
  version: 1,
  init: () => ({ places: new Map(), files: [], room: 0 }),
  apply(notes, note) {
    const before = read(volume, notes, note.key);
    write(volume, fileBytes, notes, note);
    return before;
  },
  query: (notes) => keysOf(notes).reduce((all, key) => all + read(volume, notes, key), ""),
  parts: {
    part(notes, _query, cursor) {
      const at = (cursor ?? 0) as number;
      const keys = keysOf(notes);
      return { result: read(volume, notes, keys[at] ?? ""), next: at + 1 < keys.length ? at + 1 : null };
    },
    join: (parts) => parts.join(""),
  },
  hash: (notes) => hashPlain53(keysOf(notes).map((key) => [key, notes.places.get(key)!.hash])),
  slicing: {
    view,
    slice(notes, cursor) {
      const keys = keysOf(notes).filter((key) => key >= (cursor ?? ""));
      return { chunk: keys.slice(0, 1).map((key) => ({ key, text: read(volume, notes, key) })), next: keys[1] ?? null };
    },
    restore(notes, chunk) {
      for (const note of chunk as readonly Note[]) write(volume, fileBytes, notes, note);
      return notes;
    },
  },
  checkpointing: checkpointingOn(volume),
  maintain(notes) {
    if (notes.files.length <= filesMax) return false;
    const key = keysOf(notes).find((each) => notes.places.get(each)!.file === notes.files[0]);
    if (key === undefined) volume.remove(notes.files.shift()!);
    else write(volume, fileBytes, notes, { key, text: read(volume, notes, key) });
    return key === undefined || notes.files.length <= filesMax + 1;
  },
});

export const notesMachine = (fileBytes: number): StateMachine<Notes, Note, string, null, string> =>
  withFiles((volume) => notesOn(volume, fileBytes));
