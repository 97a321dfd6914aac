import { describe, expect, it } from "vitest";
import { findScenario, scenarios } from "../../course/lab/index.ts";
import { LABEL_WIDTH } from "../../tools/trace/index.ts";
import "./catalogue.ts";
import { timedExamples } from "../../course/lab/examples/all-examples.ts";
import { Engine } from "./engine.ts";
import { layOut } from "./lay-out.ts";
import { performExample } from "./perform-story.ts";

const { answers } = new Engine("test", () => 0);

/** A view change of PBFT needs more messages. */
const arrowsMax = (id: string): number => (id === "byzantine/pbft" ? 34 : 24);

describe("the first view of a scenario", () => {
  it("is narrated, fits on a screen, and has no raw or cut label", async () => {
    const unreadable: string[] = [];
    for (const { id } of scenarios) {
      const { messages, points, labels, captions, end } = (await answers.tell({ id, story: 0 })).scene;
      const raw = labels.find((text) => text.length > LABEL_WIDTH + 8 || /[{}…]|undefined|NaN|no field/.test(text));
      const isCrowded =
        messages.count > arrowsMax(id) || messages.count + points.count > arrowsMax(id) + 16 || end > 24;
      if (captions.length === 0) unreadable.push(`${id} needs a story: see \`tellingRun\` in CONTRIBUTING.md`);
      else if (raw !== undefined) unreadable.push(`${id} needs \`labels\` for ${raw}`);
      else if (isCrowded) unreadable.push(`${id} has ${messages.count} arrows, ${points.count} points, ${end} columns`);
    }
    expect(unreadable).toEqual([]);
  });

  it("draws a leap second, which belongs to no process", async () => {
    const scenario = findScenario("clocks/leap-second")!;
    expect(layOut(performExample(scenario, timedExamples[scenario.id]!, "test")).labels).toContain("leap-second");
  });

  it.each(["rpc/exactly-once", "links/logged", "broadcast/logged-best-effort"])(
    "marks what a restart of %s restores from the log",
    async (id) => {
      const { labels } = (await answers.tell({ id, story: 0 })).scene;
      expect(labels.filter((label) => label.endsWith(" from the log"))).toHaveLength(1);
    },
  );

  it("ends the request for a lock when the process enters", async () => {
    const { operations, points, labels } = (await answers.tell({ id: "mutex/suzuki-kasami", story: 0 })).scene;
    expect(labels[points.label[points.event.indexOf(operations[0]!.answer!)]!]).toBe("enter");
  });

  it("draws a local event once, without its request", async () => {
    const { labels } = (await answers.tell({ id: "clocks/happens-before", story: 0 })).scene;
    expect(labels.filter((label) => label.startsWith("local("))).toEqual(['local("c"), stamp (1, C)']);
  });

  it("names the lie, the message in transit and the red rings in the SVG", async () => {
    await answers.tell({ id: "byzantine/oral-messages", story: 0 });
    const svg = await answers.export({ format: "svg", all: true });
    for (const words of [/>lie: /, /via \[g1, g2\]<\/text>/, />shows the violation</]) expect(svg).toMatch(words);
  });

  it("has the history of the page in the SVG", async () => {
    const { operations, linearization } = (await answers.tell({ id: "registers/abd", story: 0 })).scene;
    const svg = await answers.export({ format: "svg", all: true });
    expect(linearization.length).toBeGreaterThan(0);
    expect(svg.match(/ r="4" class="f-good"/g)).toHaveLength(linearization.length);
    for (const { text } of operations) expect(svg.replaceAll("&quot;", '"')).toContain(text);
  });

  it("counts what it leaves out, and draws that on request", async () => {
    const few = (await answers.tell({ id: "service/counter", story: 0 })).scene;
    const all = (await answers.layOut({ layout: { isFolded: false } })).scene;
    const counted = [...few.omitted.matchAll(/×(\d+)/g)].reduce((sum, [, count]) => sum + Number(count), 0);
    expect(few.omitted).toContain("messages of Raft");
    expect(few.messages.count + few.points.count + counted).toBe(all.messages.count + all.points.count);
  });

  it.each(["svg", "mermaid", "text"] as const)(
    "has its captions in the %s export, and no hidden message",
    async (format) => {
      await answers.tell({ id: "service/counter", story: 0 });
      const exported = await answers.export({ format, all: true });
      for (const words of ["The client opens a session", "The client retries", "Not drawn: "])
        expect(exported).toContain(words);
      expect(exported).not.toContain("AppendEntries");
    },
  );

  it("shows a violation only where its captions speak of one", () => {
    const violating = Object.entries(timedExamples)
      .filter(([id, example]) => performExample(findScenario(id)!, example, "test").summary.violated !== undefined)
      .map(([id]) => id);
    expect(violating.sort()).toEqual([
      "clocks/leap-second",
      "clocks/moon",
      "clocks/ntp-symmetric",
      "clocks/stopwatch",
      "registers/majority-voting",
      "registers/majority-voting-of-four",
      "registers/quorums",
      "rpc/at-least-once",
      "rpc/no-reply",
    ]);
  });
});

describe("a timed example", () => {
  const id = "broadcast/fifo";

  it("fails if a caption names an event that the run lacks", () => {
    const example = { ...timedExamples[id], parts: [["p2 crashes", "p2 crashes."]] } as const;
    expect(() => performExample(findScenario(id)!, example, "test")).toThrow('lacks the event "p2 crashes"');
  });

  it("hides a relayed copy only if it brings nothing new", () => {
    const arrows = (late: readonly (readonly [number, number, number])[]): readonly string[] => {
      const example = { calls: [[1, "p0", "broadcast", "m"]], late, hidesCopies: true, parts: [[15, ""]] } as const;
      const { from, to } = layOut(performExample(findScenario(id)!, example, "test")).messages;
      return [...from].map((node, row) => `${node}→${to[row]}`);
    };
    expect(arrows([])).toEqual(["0→1", "0→2"]);
    expect(arrows([[0, 2, 0]])).toContain("1→2");
  });
});
