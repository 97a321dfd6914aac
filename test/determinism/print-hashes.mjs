// Prints the run hashes of the lab (or of one negative example) as JSON, from the built package.
// Usage: node print-hashes.mjs forwards|backwards [MODULE]
import { scenarios } from "quorate/scenarios";
import { runHashes } from "#tools";

const [direction, path] = process.argv.slice(2);
const lab = path === undefined ? scenarios : [(await import(path)).scenario];
const seeds = [1, 2, 3];
// Running in reverse order reveals state that leaks from one run to the next.
const order = direction === "backwards" ? [...lab].reverse() : lab;
const hashes = runHashes(order, direction === "backwards" ? seeds.reverse() : seeds);
hashes.sort((a, b) => (a.scenario < b.scenario ? -1 : a.scenario > b.scenario ? 1 : a.seed - b.seed));
process.stdout.write(JSON.stringify(hashes));
