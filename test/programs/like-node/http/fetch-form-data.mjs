import { buffer } from "node:stream/consumers";
import { serve } from "./parts/serve.mjs";

const { url } = await serve(async (request, response) => {
  response.setHeader("content-type", request.headers["content-type"]).end(await buffer(request));
});
const body = new FormData();
body.set("name", "Ada");
body.set("file", new Blob(["a,b", new Uint8Array([10])], { type: "text/csv" }), "table.csv");
const form = await (await fetch(url, { method: "POST", body })).formData();
const file = form.get("file");
console.log(form.get("name"), file.name, file.type, await file.text(), Date.now() - file.lastModified < 5000);
