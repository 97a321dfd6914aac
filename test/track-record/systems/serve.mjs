import { createServer } from "node:http";

/** Answers each request with what `handle` returns for the parts of its path, or with status 500 if that throws. */
export const serve = (handle) =>
  createServer(async (request, response) => {
    try {
      response.end(await handle(...request.url.split("/").slice(1)));
    } catch (error) {
      response.writeHead(500).end(error.message);
    }
  }).listen(80);
