const name = "quick";
const pending = import(`./parts/${name}.mjs`);
console.log("before");
await pending;
await import(new URL("parts/quick.mjs", import.meta.url));
await import("./parts/quick.mjs?again");
const [one, other] = await Promise.all([import("./parts/slow.mjs"), import("./parts/slow.mjs")]);
console.log(one === other, (await import("node:path")).sep, "import('in a string')");
