import fs from "node:fs";

fs.writeFileSync("a", "grüße ✓");
for (const encoding of ["utf8", "hex", "base64", "latin1"]) console.log(fs.readFileSync("a", encoding));
fs.writeFileSync("a", "cafe", "hex");
fs.appendFileSync("a", new Uint16Array([1, 2]));
fs.appendFileSync(Buffer.from("a"), new DataView(new ArrayBuffer(3), 1));
console.log(fs.readFileSync(new URL(`file://${process.cwd()}/a`)));
console.log(fs.readdirSync(".", "buffer")[0], fs.readFileSync("a", { encoding: null }).length);
