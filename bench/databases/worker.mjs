import { setTimeout as sleep } from "node:timers/promises";
import { Worker } from "bullmq";

const options = { connection: { host: "queue" }, lockDuration: 2_000, stalledInterval: 2_000 };
new Worker("jobs", ({ name }) => sleep(300).then(() => console.log(`done: ${name}`)), options).on("error", () => {});
