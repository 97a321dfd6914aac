import type { EventId } from "../../../model/index.ts";
import { type AnyProperty, property } from "../../../tools/checkers/index.ts";

interface LastToken {
  token: number;
  event: EventId;
}

/** FT1: a write keeps all lines of the write before it. */
export const noLostUpdate = (id: string): AnyProperty =>
  property<{ file: readonly string[]; event: EventId }>({
    id,
    name: "No lost update",
    kind: "safety",
    text: "A line that was written to the file stays in it.",
    init: () => ({ file: [], event: 0 }),
    on(s, { name, args, event }, report) {
      if (name !== "stored") return;
      const [file] = args as [readonly string[]];
      if (s.file.length > 0) report.premise();
      const lost = s.file.find((line) => !file.includes(line));
      if (lost !== undefined)
        report.violated(
          `the line "${lost}" is lost: a client overwrites it after reading an older file`,
          s.event,
          event,
        );
      s.file = file;
      s.event = event;
    },
  });

/** FT2: tokens increase with every grant, so each token has one holder. */
export const oneHolderPerToken = (id: string): AnyProperty =>
  property<LastToken>({
    id,
    name: "One holder per token",
    kind: "safety",
    text: "Each grant of the lock has a higher token than all grants before it.",
    init: () => ({ token: 0, event: 0 }),
    on(s, { name, args, event }, report) {
      if (name !== "granted") return;
      const [token] = args as [number];
      if (s.token > 0) report.premise();
      if (token <= s.token) report.violated(`token ${token} is granted after token ${s.token}`, s.event, event);
      Object.assign(s, { token, event });
    },
  });

/** FT3: tokens of accepted writes never decrease. */
export const oldTokensRefused = (id: string): AnyProperty =>
  property<LastToken>({
    id,
    name: "Fencing",
    kind: "safety",
    text: "The storage accepts no write with a lower token than an earlier write had.",
    init: () => ({ token: 0, event: 0 }),
    on(s, { name, args, event }, report) {
      if (name !== "stored") return;
      const token = args[1] as number;
      if (s.token > 0) report.premise();
      if (token < s.token) report.violated(`the storage accepts token ${token} after token ${s.token}`, s.event, event);
      Object.assign(s, { token, event });
    },
  });
