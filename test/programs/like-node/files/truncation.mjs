import fs from "node:fs/promises";

await fs.writeFile("a", Buffer.alloc(10_000, 7));
await fs.truncate("a", 4_098);
await fs.truncate("a", 9_000);
const bytes = await fs.readFile("a");
console.log(bytes.length, bytes.subarray(4_095, 4_101), bytes.lastIndexOf(7));
const handle = await fs.open("a", "r+");
await handle.write("end", 1_000_000);
console.log((await handle.stat()).size);
await handle.truncate();
await handle.close();
console.log(await fs.readFile("a"));
