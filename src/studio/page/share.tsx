import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { Button, Menu, type StoreProps } from "./controls.tsx";
import { save } from "./save-file.ts";
import { savePicture } from "./save-picture.ts";

const formats = [
  ["svg", "svg", "SVG"],
  ["mermaid", "mmd", "Mermaid"],
  ["shiviz", "log", "ShiViz"],
  ["perfetto", "perfetto.json", "Perfetto"],
  ["json", "json", "JSON"],
  ["text", "txt", "Text"],
  ["trace", "trace", "Trace"],
] as const;

/** Chats and mail programs cut longer links. */
const linkLengthMax = 8_000;

const Copy = ({ store, label, text }: StoreProps & { readonly label: string; readonly text: string }): JSX.Element => {
  const copied = useSignal("");
  const copy = async (): Promise<void> => {
    if (!isSecureContext) throw new Error("This page may not use the clipboard. Select the text, and copy it.");
    await navigator.clipboard.writeText(text);
    copied.value = text;
  };
  return (
    <fieldset>
      <legend>{label}</legend>
      <input type="text" readOnly aria-label={label} value={text} onFocus={(event) => event.currentTarget.select()} />
      <Button onClick={() => store.attempt(copy)}>{copied.value === text ? "Copied" : "Copy"}</Button>
    </fieldset>
  );
};

/** Ways to show this run elsewhere: its address, a command, files. */
export const Share = ({ store, link }: StoreProps & { readonly link: string }): JSX.Element => {
  const { replay, origin } = store.summary.value!;
  const path = store.file.value?.path.replace(/^.*[^\w./#-].*$/s, (word) => `'${word.replaceAll("'", "'\\''")}'`);
  const saveAs = (format: (typeof formats)[number][0], ending: string): Promise<void> =>
    store.attempt(async () => {
      const all = !store.view.scene.value!.layout.isFocused;
      save(new Blob([await store.simulator.ask("export", { format, all })]), `run.${ending}`);
    }, "Saving");
  return (
    <Menu label="Share">
      {origin === "trace" || link.length > linkLengthMax ? (
        <p>This run does not fit into a link. Share it as a trace file.</p>
      ) : (
        <Copy store={store} label="Link" text={link} />
      )}
      {replay !== "" && (
        <Copy store={store} label="Command" text={`npx quorate replay ${replay} ${path ?? ""}`.trim()} />
      )}
      <fieldset>
        <legend>Save as</legend>
        <Button onClick={() => savePicture(store.view)}>PNG</Button>
        {formats.map(([format, ending, name]) => (
          <Button key={format} onClick={() => saveAs(format, ending)}>
            {name}
          </Button>
        ))}
      </fieldset>
    </Menu>
  );
};
