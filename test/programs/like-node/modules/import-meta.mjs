import { basename } from "node:path";

const { url, filename, dirname } = import.meta;
console.log(url.startsWith("file:///"), basename(url), basename(filename), basename(dirname));
console.log(import.meta.resolve("fs"), basename(import.meta.resolve("./parts/missing.mjs")));
console.log(import.meta.main, typeof require, typeof module, typeof __dirname, process.argv[1] === filename);
