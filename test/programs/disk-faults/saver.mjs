// Keeps one document. `PUT /VERSION` saves it in the way that HOW names, and `GET /` reads it.
import fs from "node:fs/promises";
import { createServer } from "node:http";

const path = "/data/document";
const replace = async (text, flush) => {
  await fs.writeFile(`${path}.next`, text, { flush });
  await fs.rename(`${path}.next`, path);
};
const ways = {
  inPlace: (text) => fs.writeFile(path, text, { flush: true }),
  renaming: (text) => replace(text, false),
  async syncing(text) {
    await replace(text, true);
    const folder = await fs.open("/data");
    await folder.sync().finally(() => folder.close());
  },
};

const answer = async (method, version) => {
  if (method === "PUT") return ways[process.env.HOW](`${version}\n`.repeat(5_000));
  return fs.readFile(path, "utf8");
};

createServer(({ method, url }, response) => {
  answer(method, url.slice(1)).then(
    (text) => response.end(text),
    ({ code }) => response.writeHead(500).end(code),
  );
}).listen(80);
