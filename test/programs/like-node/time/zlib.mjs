import { promisify } from "node:util";
import zlib from "node:zlib";

const packed = await promisify(zlib.gzip)("abc".repeat(50_000));
console.log((await promisify(zlib.gunzip)(packed)).length);
for (const bad of [packed.subarray(0, 40), "junk"])
  await promisify(zlib.gunzip)(bad).catch((error) => console.log(error.code));
const stream = new Blob([packed]).stream().pipeThrough(new DecompressionStream("gzip"));
console.log((await new Response(stream).text()).length);
const deflate = zlib.createDeflateRaw();
deflate.write("hello");
deflate.flush(() => console.log(deflate.read().subarray(-4), deflate.destroy().destroyed));
