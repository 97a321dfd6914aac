import { spawn, spawnSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import ts from "typescript";

const pages = ["../../README.md", "../../docs/store/writing-a-service.md"]
  .map((page) => readFileSync(fileURLToPath(new URL(page, import.meta.url)), "utf8"))
  .join("\n");
const blocks = [...pages.matchAll(/```ts(?: name=[\w.-]+)?\n([\s\S]*?)```/g)].map(([, text]) => text!);

/** Returns the example that exports `name`, as JavaScript, because the test project has no compiler. */
const exampleOf = (name: string): string => {
  const text = blocks.find((block) => block.includes(`export const ${name} =`));
  if (text === undefined) throw new Error(`the pages have no example that exports ${name}`);
  const compilerOptions = { target: ts.ScriptTarget.ES2022, module: ts.ModuleKind.ESNext };
  return ts.transpileModule(text, { compilerOptions }).outputText.replace("./bank.ts", "./bank.mjs");
};

const programs: Readonly<Record<string, string>> = {
  "bank.mjs": exampleOf("bank"),
  "bank-scenario.mjs": exampleOf("scenario"),
  "greet.mjs": `${exampleOf("greet")}\nawait greet();\n`,
  "pay.mjs": `${exampleOf("pay")}\nconsole.log("bob has", await pay());\n`,
};

/** Starts a local cluster, runs `use` once it has a leader, and stops it. */
const withCluster = async (
  node: string,
  folder: string,
  args: readonly string[],
  use: () => string,
): Promise<string> => {
  const command = join("node_modules", "quorate", "bin", "quorate.mjs");
  const child = spawn(node, [command, "up", "--json", ...args], { cwd: folder });
  const ended = new Promise<number | null>((resolve) => child.once("close", resolve));
  let said = "";
  let complaints = "";
  child.stderr.setEncoding("utf8").on("data", (text: string) => {
    complaints += text;
  });
  try {
    await new Promise<void>((resolve, reject) => {
      child.stdout.setEncoding("utf8").on("data", (text: string) => {
        said += text;
        if (said.endsWith("}\n")) resolve();
      });
      void ended.then((code) => reject(new Error(`up ended with ${code}: ${complaints}`)));
    });
    return use();
  } finally {
    child.kill("SIGINT");
    await ended;
  }
};

/**
 * Runs the examples of the README and of docs/store/writing-a-service.md in a project that has quorate installed: one
 * simulation and two client programs. Returns their output, and throws if one fails.
 */
export const runExamples = async (node: string, folder: string): Promise<string> => {
  for (const [name, text] of Object.entries(programs)) writeFileSync(join(folder, name), text);
  const run = (...args: readonly string[]): string => {
    const { status, stdout, stderr } = spawnSync(node, args, { cwd: folder, encoding: "utf8" });
    if (status !== 0) throw new Error(`${args.join(" ")} ended with ${status}: ${stdout}${stderr}`);
    return stdout;
  };
  const command = join("node_modules", "quorate", "bin", "quorate.mjs");
  const verdicts = run(command, "run", "bank-scenario.mjs", "--runs", "10");
  const greeted = await withCluster(node, folder, [], () => run("greet.mjs"));
  const bank = ["--machine", "bank.mjs", "--data", "bank-data"];
  return verdicts + greeted + (await withCluster(node, folder, bank, () => run("pay.mjs")));
};
