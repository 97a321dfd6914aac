import { AsyncLocalStorage } from "node:async_hooks";
import http from "node:http";
import { serve } from "./parts/serve.mjs";

const storage = new AsyncLocalStorage();
const { url } = await serve((request, response) =>
  storage.run(request.url, () => setTimeout(() => response.end(storage.getStore()), 5)),
);
const ask = (id) => storage.run(id, async () => `${await (await fetch(`${url}/${id}`)).text()} ${storage.getStore()}`);
console.log(await Promise.all(["a", "b", "c"].map(ask)));
storage.run("callback", () =>
  http.get(url, (response) => response.resume().on("end", () => console.log(storage.getStore()))),
);
