import { isAbsolute, resolve } from "node:path";
import { quoteBack } from "../../../../model/text/nearest.ts";
import type { Address } from "../../../../service/host/index.ts";
import { addressOf } from "../../../../service/wire/configuration-fields.ts";
import { type CliError, usage } from "../../../../tools/errors/cli-error.ts";
import type { EtcdFlag } from "./read-flags.ts";

export interface EtcdUrl {
  readonly text: string;
  readonly isTls: boolean;
  readonly address: Address;
}

const unitsMs: Readonly<Record<string, number>> = { ns: 1e-6, us: 1e-3, µs: 1e-3, ms: 1, s: 1e3, m: 6e4, h: 3.6e6 };
const durationPart = /(\d+(?:\.\d+)?)(ns|us|µs|ms|s|m|h)/g;

/** Parses the values of etcd's flags, and keeps track of the flags that were used. Bad values throw a `CliError`. */
export class FlagValues {
  /** What the user must know about the translation, as sentences. */
  readonly notes: string[] = [];
  readonly #flags: ReadonlyMap<string, EtcdFlag>;
  readonly #used = new Set<string>();

  constructor(flags: ReadonlyMap<string, EtcdFlag>) {
    this.#flags = flags;
  }

  get unused(): readonly (readonly [name: string, flag: EtcdFlag])[] {
    return [...this.#flags].filter(([name]) => !this.#used.has(name));
  }

  text(name: string): string | undefined {
    this.#used.add(name);
    return this.#flags.get(name)?.value || undefined;
  }

  /** An absolute path, since paths in a configuration are relative to its file. */
  path(name: string): string | undefined {
    const text = this.text(name);
    if (text !== undefined && !isAbsolute(text))
      this.notes.push(
        `${this.#flags.get(name)!.spelling} is relative, and becomes ${resolve(text)}. Correct that if etcd runs in another directory.`,
      );
    return text && resolve(text);
  }

  boolean(name: string): boolean {
    const text = this.text(name) ?? "false";
    if (!/^(1|t|true|0|f|false)$/i.test(text)) throw this.wrong(name, "true or false");
    return /^[1t]/i.test(text);
  }

  integer(name: string): number | undefined {
    const text = this.text(name);
    if (text !== undefined && !/^-?\d+$/.test(text)) throw this.wrong(name, "a whole number");
    return text === undefined ? undefined : Number(text);
  }

  /** A duration in Go's syntax, in milliseconds. */
  durationMs(name: string): number {
    const text = this.text(name) ?? "0";
    if (text !== "0" && text.replace(durationPart, "") !== "")
      throw this.wrong(name, "a duration, such as 5s or 1h30m");
    const parts = [...text.matchAll(durationPart)];
    return Math.ceil(parts.reduce((sum, [, number, unit]) => sum + Number(number) * unitsMs[unit!]!, 0));
  }

  /** The URLs of a list. Unix sockets are left out, with a note. */
  urls(name: string): readonly EtcdUrl[] {
    const texts = this.text(name)?.split(",") ?? [];
    const isSocket = (text: string): boolean => /^\s*unixs?:/.test(text);
    for (const text of texts.filter(isSocket)) this.leaveOut(name, text, "quorate doesn't listen on Unix sockets");
    return texts.filter((text) => !isSocket(text)).map((text) => this.url(name, text));
  }

  /** Parses a URL that is part of a flag's value. */
  url(name: string, part: string): EtcdUrl {
    const text = part.trim();
    const [, scheme, rest = ""] = /^(https?):\/\/([^/@]+)$/.exec(text) ?? [];
    const address = addressOf(rest);
    if (address === undefined) throw this.wrong(name, "made of URLs with ports, such as https://10.0.0.1:2379");
    return { text, isTls: scheme === "https", address };
  }

  leaveOut(name: string, part: string, why: string): void {
    this.notes.push(`${part} of ${this.#flags.get(name)!.spelling} is left out: ${why}.`);
  }

  wrong(name: string, expected: string): CliError {
    const { spelling, value } = this.#flags.get(name)!;
    return usage(`etcd's ${spelling} must be ${expected}; found ${quoteBack(value)}`);
  }
}
