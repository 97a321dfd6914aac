import { describe, expect, it } from "vitest";
import { manualHost } from "../../../../test/support/manual-host.ts";
import { primaryBackup } from "./primary-backup.ts";
import type { View } from "./view-service.ts";

/** The live servers of one period, each with the view that it acknowledges. */
type Pings = { readonly [server: number]: number };

/** The views that follow view 1, in which server 1 is primary and server 2 backup. */
const viewsAfter = (periods: readonly Pings[]): readonly string[] => {
  const { viewService } = primaryBackup({
    viewService: 0,
    firstView: { number: 1, primary: 1, backup: 2 },
    pingMs: 30,
  });
  const host = manualHost(viewService, { nodes: [0, 1, 2, 3] });
  host.machine.boot();
  for (const pings of periods) {
    for (const [server, acknowledged] of Object.entries(pings))
      host.deliver("view/callee", Number(server), { kind: "ping", acknowledged });
    host.machine.fire(host.armed.at(-1)!);
  }
  const views = host.answers.filter(({ name }) => name === "view").map(({ args }) => args[0] as View);
  return views.map(({ number, primary, backup }) => `${number}: ${primary}, ${backup}`);
};

describe("B36, the view service of DSLabs lab 2", () => {
  it.each<[string, Pings[], string[]]>([
    ["the view stays while its servers are alive", [{ 1: 1, 2: 1, 3: 1 }], []],
    ["the backup takes over", [{ 2: 1 }], ["2: 2, null"]],
    ["an idle server becomes the backup of the new primary", [{ 2: 1, 3: 1 }], ["2: 2, 3"]],
    ["the old primary returns as backup", [{ 2: 1 }, { 1: 1, 2: 1 }], ["2: 2, null", "3: 2, 1"]],
    ["a dead backup is replaced", [{ 1: 1, 3: 1 }], ["2: 1, 3"]],
    ["an uninitialized server is not made primary", [{ 3: 1 }], []],
    ["a promotion waits for the primary's acknowledgement", [{ 1: 1, 3: 1 }, { 1: 1, 3: 2 }, { 3: 2 }], ["2: 1, 3"]],
    ["an acknowledged backup is promoted", [{ 1: 1, 3: 1 }, { 1: 2, 3: 2 }, { 3: 2 }], ["2: 1, 3", "3: 3, null"]],
    ["a dead backup is not promoted", [{}], []],
    ["consecutive views have different configurations", [{ 1: 1 }, { 1: 1 }, { 1: 1 }], ["2: 1, null"]],
  ])("%s", (_name, periods, views) => {
    expect(viewsAfter(periods)).toEqual(views);
  });
});
