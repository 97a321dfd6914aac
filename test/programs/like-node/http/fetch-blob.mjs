import { serve } from "./parts/serve.mjs";

const { url } = await serve((request, response) => request.pipe(response));
const blob = await (await fetch(url, { method: "PUT", body: new Blob(["x".repeat(100_000), "end"]) })).blob();
console.log(blob.size, await blob.slice(-4).text(), (await blob.arrayBuffer()).byteLength);
for await (const chunk of blob.slice(0, 2).stream()) console.log(chunk);
console.log(await (await fetch("data:text/plain;base64,aGk=")).text());
