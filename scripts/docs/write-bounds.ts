// `npm run docs:bounds` writes docs/reference/bounds.md: the tables that `quorate bounds --markdown` prints, with what they depend on.
import { spawnSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { availableParallelism, cpus } from "node:os";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";

const root = fileURLToPath(new URL("../..", import.meta.url));
const seconds = 300;

/** What `quorate bounds` prints. Every verdict has to agree with the theorems. */
const bounds = (...args: readonly string[]): string => {
  const command = [join(root, "bin", "quorate.mjs"), "bounds", ...args];
  const { status, stdout } = spawnSync(process.execPath, command, {
    encoding: "utf8",
    stdio: ["ignore", "pipe", "inherit"],
  });
  if (status === 0) return stdout.trim();
  console.error(`docs:bounds: quorate bounds ${args.join(" ")} ended with ${status}; the page is as it was.`);
  process.exit(status ?? 70);
};

const tables = bounds("--markdown", "--seconds", String(seconds));
const hexagon = bounds("--hexagon");
const versionModule = pathToFileURL(join(root, "dist", "runners", "code-version.js")).href;
const { codeVersion } = (await import(versionModule)) as { readonly codeVersion: () => string };

const text = `# How many processes it takes to tolerate f faulty ones

<!-- Written by \`npm run docs:bounds\`. Do not edit. -->

Crashes take 2f + 1 processes, lies 3f + 1. Signatures help against lies only if messages arrive in time. \`npx quorate bounds\`
computes this table by search.

- A property in bold is violated: the search found a counterexample, and [a command](#counterexamples) shows it.
- "holds, 1,000 runs": no counterexample in that many random runs. That is not a proof.
- "holds, every lie": the traitor said everything that it could say in its turns. All messages took equally long.
- "–": too few correct processes to disagree.

${tables.replaceAll("### ", "## ")}

## The protocols

| faults and timing | problem | protocol |
| --- | --- | --- |
| crashes, partially synchronous | consensus | Paxos |
| lies, synchronous, signed | Byzantine generals | signed messages, SM(f) |
| lies, synchronous | Byzantine generals | oral messages, OM(f) |
| lies, partially synchronous, signed | reliable broadcast | signed echo |
| lies, partially synchronous | reliable broadcast | double echo |

Partially synchronous means that delays have no bound until some unknown time. Reliable broadcast asks for less than consensus: if
the sender lies, processes may deliver nothing. It takes 3f + 1 processes all the same.

A counterexample shows that this protocol fails with so few processes. That every protocol fails is a theorem. In broadcasts a
silent liar keeps the quorum from being reached, which breaks BRB1. With smaller quorums it makes two processes deliver different
messages instead: \`npx quorate run byzantine/signed-broadcast --bug certificate-n-minus-f\`. For three processes and one liar, three
runs are enough to see why no protocol works.

## Three processes and one liar

\`\`\`sh
npx quorate bounds --hexagon
\`\`\`

\`\`\`text output
${hexagon}
\`\`\`

## Conditions

| | |
| --- | --- |
| command | \`quorate bounds --markdown --seconds ${seconds}\` (\`npm run docs:bounds\`) |
| date | ${new Date().toISOString().slice(0, 10)} |
| code | ${codeVersion()} |
| machine | ${availableParallelism()} × ${cpus()[0]?.model ?? "unknown"}, ${process.platform}-${process.arch}, Node ${process.versions.node} |
| strength | at most 1,000 random runs a cell, with seeds from 1 |
`;
writeFileSync(join(root, "docs", "reference", "bounds.md"), text);
console.log("docs:bounds: the table agrees with the theorems");
