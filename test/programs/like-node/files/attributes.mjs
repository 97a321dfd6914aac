import fs from "node:fs";

fs.writeFileSync("a", "12345", { mode: 0o600 });
fs.utimesSync("a", new Date(1_000_000), 2_000.5);
const stats = fs.statSync("a");
console.log(stats.size, stats.mode.toString(8), stats.atime, stats.mtimeMs, stats instanceof fs.Stats);
console.log(stats.ctimeMs > stats.mtimeMs, stats.isFile(), stats.isSymbolicLink(), stats.isFIFO());
fs.chmodSync("a", "751");
const big = fs.statSync("a", { bigint: true });
console.log(big.size, big.mtimeNs, big.mode & 0o777n, big.isFile(), fs.statSync("b", { throwIfNoEntry: false }));
process.umask(0o077);
fs.mkdirSync("private");
console.log(fs.statSync("private").mode.toString(8), process.umask(0o022));
