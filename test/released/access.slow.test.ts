import { expect, it } from "vitest";
import { eventually } from "../e2e/processes/replica-processes.ts";
import { MixedCluster } from "./mixed-cluster.ts";

it("users need every replica upgraded, and then bind clients of 0.2.0 too", async () => {
  await using mixed = await MixedCluster.of("0.2.0", "key-value");
  await mixed.addTls();
  await Promise.all([mixed.start(0, "released"), mixed.start(1, "current"), mixed.start(2, "current")]);
  const auth = (line: string) => mixed.json("current", "auth", ...line.split(" "), "--timeout", "60");
  for (const leader of ["0", "1"]) {
    await eventually(`replica ${leader} leads`, () =>
      mixed.json("current", "member", "lead", leader).then(Boolean, () => false),
    );
    await expect(auth("user add root --no-password")).rejects.toThrow(/release\s+0\.3\.0/);
  }
  await using old = await mixed.client("released");
  await old.put("before", "1");
  await mixed.stop(0);
  await mixed.start(0, "current");
  await eventually("the log has an epoch", () => auth("user add root --no-password").then(Boolean, () => false));
  await auth("user grant root root");
  await auth("enable");
  await expect(old.put("after", "1")).rejects.toMatchObject({ why: "permission denied" });
  await expect(old.get("before")).rejects.toMatchObject({ why: "permission denied" });
  mixed.assertRunning();
});
