import { afterEach, describe, expect, it, vi } from "vitest";
import { isPackageRunner } from "./package-runner.ts";
import { cleanStopMs, StopRequest } from "./stop-request.ts";

afterEach(() => void vi.restoreAllMocks());

describe("a request to stop", () => {
  it("a stopping process ignores a second signal until the clean-stop timeout has elapsed", async () => {
    const kill = vi.spyOn(process, "kill").mockReturnValue(true);
    const clock = vi.spyOn(performance, "now").mockReturnValue(1_000);
    using stop = new StopRequest(["SIGUSR2"]);
    expect(stop.isReceived).toBe(false);
    process.emit("SIGUSR2", "SIGUSR2");
    await stop.received;
    clock.mockReturnValue(1_000 + cleanStopMs - 1);
    process.emit("SIGUSR2", "SIGUSR2");
    expect(kill).not.toHaveBeenCalled();
    clock.mockReturnValue(1_000 + cleanStopMs);
    process.emit("SIGUSR2", "SIGUSR2");
    expect(kill).toHaveBeenCalledExactlyOnceWith(process.pid, "SIGUSR2");
    expect(process.listenerCount("SIGUSR2")).toBe(0);
  });
});

describe("a package runner's command line", () => {
  it.each([
    "npm start",
    "npm exec quorate up",
    "node /usr/bin/npm run database",
    "/usr/local/bin/node /usr/lib/node_modules/npm/bin/npx-cli.js quorate up",
    "node /opt/yarn/bin/yarn.js start",
  ])('recognizes "%s" as a package runner', (command) => expect(isPackageRunner(command)).toBe(true));

  it.each(["node server.js", "bash npm-start.sh", "node bin/quorate.mjs up", "npm-watcher"])(
    'does not mistake "%s" for a package runner',
    (command) => expect(isPackageRunner(command)).toBe(false),
  );
});
