import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { replicate } from "../../../src/course/service-scenarios/replication/replicate.ts";
import { type Module, type Port, stack } from "../../../src/model/index.ts";
import { NodeHost } from "../../../src/service/host/index.ts";
import { makeLocalCluster } from "../../../src/service/server/index.ts";
import { serve } from "../../../src/service/server/serve.ts";
import { keyValueMachine } from "../../../src/service/store/index.ts";
import { LocalReplicas } from "./local-replicas.ts";

const temporaryDirectory = (): string => {
  const directory = mkdtempSync(join(tmpdir(), "quorate-test-"));
  onTestFinished(() => rmSync(directory, { recursive: true, force: true }));
  return directory;
};

interface Alarm extends Port {
  readonly requests: Record<never, never>;
  readonly indications: { readonly rang: () => void };
}

const alarm: Module<{
  provides: Alarm;
  uses: Record<never, never>;
  state: Record<never, never>;
  timers: { ring: () => void };
}> = {
  name: "alarm",
  source: "a test",
  init: () => ({}),
  start: (_s, io) => io.timers.ring.set(1),
  upon: { request: {}, timer: { ring: (_s, io) => io.up.rang() } },
};

describe("deprecated options", () => {
  it("holdsTimers of NodeHost postpones timers until it returns false", async () => {
    let isHeld = true;
    const rang = vi.fn();
    await using _host = await NodeHost.start({
      stack: stack(alarm, {}),
      cluster: "test",
      self: 0,
      addresses: new Map([[0, { host: "127.0.0.1", port: 0 }]]),
      directory: temporaryDirectory(),
      security: { kind: "open" },
      holdsTimers: () => isHeld,
      on: { rang },
      onFailure: (error) => expect.unreachable(error.message),
    });
    await sleep(100);
    expect(rang).not.toHaveBeenCalled();
    isHeld = false;
    await expect.poll(() => rang).toHaveBeenCalledOnce();
  });

  it("holdsTimers of a replica postpones the election until it returns false", async () => {
    let isHeld = true;
    await using replicas = await LocalReplicas.start({ holdsTimers: () => isHeld, raft: { startStepMs: 1 } });
    const leader = () => replicas.servers.get(0)!.status().leader;
    await sleep(300);
    expect(leader()).toBeNull();
    isHeld = false;
    await expect.poll(leader).not.toBeNull();
  });

  it("the pbft option of serve wraps the peer links and the replica", async () => {
    const directory = join(temporaryDirectory(), "data");
    const { replicaFiles } = await makeLocalCluster({
      directory,
      cluster: "test",
      replicas: 4,
      open: true,
      consensus: "pbft",
    });
    const [peers, replica] = [vi.fn((bound) => bound), vi.fn((bound) => bound)];
    const config = replicaFiles.get(0)!;
    await using _server = await serve(replicate(keyValueMachine()), {
      config,
      pbft: { peers, replica },
      onEvent: () => undefined,
    });
    expect(peers).toHaveBeenCalledOnce();
    expect(replica.mock.calls).toMatchObject([[{ module: { name: "PBFT replica" } }]]);
  });
});
