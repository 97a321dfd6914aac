import { createRequire } from "node:module";
import data from "./parts/data.json" with { type: "json" };

const again = await import("./parts/data.json", { with: { type: "json" } });
console.log(data, again.default === data, Object.keys(again));
console.log(createRequire(import.meta.url)("./parts/data") === data);
const queried = await import("./parts/data.json?fresh", { with: { type: "json" } });
console.log(queried.default, queried.default === data);
