#!/usr/bin/env node
import {} from "./parts/quick.mjs";
import { count as $import, increment as await_ } from "./parts/counter.mjs";

const object = { import: (text) => text, export: /export {.*}/.source };
export const { first, rest: [second] = [2] } = { first: 1 };
label: for (;;) break label;
console.log(object.import(`import x from "y"`), object.export, first, second, await_(), $import);
console.log(await import("./parts/thenable.mjs"));
