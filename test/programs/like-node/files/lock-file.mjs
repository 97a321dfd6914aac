import fs from "node:fs/promises";
import { setTimeout } from "node:timers/promises";

await fs.writeFile("counter", "0");
const increment = async () => {
  while (await fs.writeFile("lock", "", { flag: "wx" }).catch(({ code }) => code === "EEXIST")) await setTimeout(1);
  await fs.writeFile("next", `${Number(await fs.readFile("counter")) + 1}`, { flush: true });
  await fs.rename("next", "counter");
  const folder = await fs.open(".");
  await folder.sync();
  await Promise.all([folder.close(), fs.unlink("lock")]);
};
await Promise.all(Array.from({ length: 6 }, increment));
console.log(await fs.readFile("counter", "utf8"));
