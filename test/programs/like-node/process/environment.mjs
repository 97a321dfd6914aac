import { argv, env } from "node:process";

env.PORT = 80;
env.NOTHING = undefined;
console.log(env.PORT, env.NOTHING, env.HOME, "PORT" in process.env, argv.length, process.execArgv);
delete env.PORT;
console.log(Object.keys(env));
process.env = { ...env, ADDED: "yes" };
process.title = "shop";
console.log(process.env.ADDED, String(process), process instanceof (await import("node:events")).default);
