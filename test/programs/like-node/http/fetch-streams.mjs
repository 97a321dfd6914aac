import { serve } from "./parts/serve.mjs";

const { url } = await serve((request, response) => request.pipe(response));
async function* words() {
  for (const word of ["één ", "twee ", "drie"])
    yield await new Promise((done) => setTimeout(done, 5, Buffer.from(word)));
}
const response = await fetch(url, { method: "POST", body: ReadableStream.from(words()), duplex: "half" });
let all = "";
for await (const part of response.body.pipeThrough(new TextDecoderStream())) all += part;
console.log(all, response.bodyUsed);
