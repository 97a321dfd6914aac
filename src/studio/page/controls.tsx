import type { ComponentChildren, JSX } from "preact";
import { useRef } from "preact/hooks";
import type { RunStore } from "./run-store.ts";
import { useWindowEvent } from "./use-window-event.ts";

/** What most parts of a page need. */
export interface StoreProps {
  readonly store: RunStore;
}

interface Labelled {
  readonly label: string;
  readonly children: ComponentChildren;
}

/** Verdicts as shapes. */
export const marks = { holds: "✔", violated: "✘", unknown: "?" } as const;

/** `1 run`, `1,000 runs` */
export const counted = (count: number, noun: string): string =>
  `${count.toLocaleString("en")} ${noun}${count === 1 ? "" : "s"}`;

interface ButtonProps {
  readonly onClick: () => unknown;
  readonly children: ComponentChildren;
  readonly class?: string;
  /** The button's accessible name, for a button whose text is only a symbol. */
  readonly label?: string;
  readonly isPressed?: boolean;
  /** Why the button is disabled. If this is empty, the button is enabled. */
  readonly whyNot?: string;
}

/** A button that says why it is disabled. */
export const Button = ({ onClick, label, isPressed, whyNot = "", ...rest }: ButtonProps): JSX.Element => (
  <button
    type="button"
    aria-label={label}
    aria-pressed={isPressed}
    title={whyNot || label}
    disabled={whyNot !== ""}
    onClick={() => void onClick()}
    {...rest}
  />
);

interface FieldProps<T> {
  readonly label: string;
  readonly value: T;
  readonly onChange: (value: T) => unknown;
}

/** A labelled checkbox. */
export const Check = ({ label, value, onChange }: FieldProps<boolean>): JSX.Element => (
  <label class="check">
    <input type="checkbox" checked={value} onChange={(event) => void onChange(event.currentTarget.checked)} />
    {label}
  </label>
);

/** A labelled choice of values, each with its text if that differs. */
export const Choice = <T extends string>(
  props: FieldProps<T> & { readonly options: readonly (T | readonly [T, string])[] },
): JSX.Element => (
  <label class="field">
    <span>{props.label}</span>
    <select
      aria-label={props.label}
      value={props.value}
      onChange={(event) => void props.onChange(event.currentTarget.value as T)}
    >
      {props.options
        .map((option) => (typeof option === "string" ? [option, option] : option))
        .map(([value, text]) => (
          <option key={value} value={value}>
            {text}
          </option>
        ))}
    </select>
  </label>
);

/** A labelled number. The browser refuses values outside of its range. */
export const NumberField = ({
  label,
  value,
  onChange,
  ...range
}: FieldProps<number> & { readonly min: number; readonly max: number; readonly step: 1 | "any" }): JSX.Element => (
  <label class="field">
    <span>{label}</span>
    <input
      type="number"
      required
      {...range}
      value={value}
      onChange={({ currentTarget: input }) => void (input.reportValidity() && onChange(input.valueAsNumber))}
    />
  </label>
);

/** A box with a heading. */
export const Panel = ({ label, children }: Labelled): JSX.Element => (
  <section class="card panel" aria-label={label}>
    <h2>{label}</h2>
    {children}
  </section>
);

/** A button that opens a box. Escape or a click elsewhere closes it. */
export const Menu = ({ label, children }: Labelled): JSX.Element => {
  const menu = useRef<HTMLDetailsElement>(null);
  useWindowEvent("pointerdown", ({ target }) => {
    if (!menu.current!.contains(target as Node)) menu.current!.open = false;
  });
  useWindowEvent("keydown", ({ key }) => {
    if (key !== "Escape" || !menu.current!.open) return;
    menu.current!.open = false;
    menu.current!.querySelector("summary")!.focus();
  });
  return (
    <details ref={menu} class="menu" name="menu">
      <summary>{label}</summary>
      <div class="card">{children}</div>
    </details>
  );
};

/** What went wrong, what the user should know, and what the page is waiting for. */
export const Messages = ({ store: { error, notice, tasks, simulator } }: StoreProps): JSX.Element => (
  <>
    {error.value !== "" && (
      <p class="banner error" role="alert">
        {error}
      </p>
    )}
    {notice.value !== "" && (
      <p class="banner notice" role="status">
        {notice}
      </p>
    )}
    {tasks.value.length > 0 && (
      <div class="card busy">
        <progress aria-label={tasks.value[0]} /> {tasks.value[0]} …{" "}
        <Button onClick={() => simulator.stop()}>Stop</Button>
      </div>
    )}
  </>
);
