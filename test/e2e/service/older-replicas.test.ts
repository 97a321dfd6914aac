import { once } from "node:events";
import { connect, createServer } from "node:net";
import { expect, it, onTestFinished } from "vitest";
import { KeyValueClient } from "../../../src/service/client/index.ts";
import { channelsAnnouncing, featureNames } from "../../../src/service/host/transport/features.ts";
import { greetingOf, wireProtocol } from "../../../src/service/host/transport/wire.ts";
import { eventText } from "../../../src/service/server/replica/event-text.ts";
import { clientProtocol } from "../../../src/service/wire/client-protocol.ts";
import { FrameSocket } from "../../../src/service/wire/frame-socket.ts";
import { readClusterFile } from "../../../src/service/wire/index.ts";
import { LocalReplicas } from "./local-replicas.ts";
import { commandAnswer } from "./transcript.ts";

const step = /runs a release before 0\.6\.0, .*?: stop all replicas, upgrade all of them, then start them/;
const olderFeatures = featureNames.filter((name) => name !== "hash costs");
const limits = { frameBytesMax: 1_000, queueBytesMax: 100_000 };

/** Stands in for a replica at its client address. It answers every request with a report of `version`. */
const poseAs = async (local: LocalReplicas, member: number, features: unknown, version: string): Promise<void> => {
  const server = createServer((socket) => {
    const onValue = (value: unknown): void => {
      const { id } = value as { readonly id?: number };
      if (id !== undefined) return frames.send({ kind: "report", id, report: { member, version } });
      frames.allowHeartbeats();
      if ("protocol" in (value as object))
        frames.greet({ kind: "welcome", protocol: clientProtocol, member, features });
    };
    const frames = new FrameSocket(socket, limits, { onValue, onEnd: () => undefined }, true);
  });
  onTestFinished(() => void server.close());
  const { host, port } = readClusterFile(local.cluster.clusterFile).members[member]!.client;
  await once(server.listen(port, host), "listening");
};

it("a replica refuses a peer of an older release, with the upgrade step in its log and in the status", async () => {
  const log: (string | null)[] = [];
  await using local = await LocalReplicas.start({ onEvent: (event) => log.push(eventText(event)) });
  await using client = await KeyValueClient.open({ cluster: local.cluster.clusterFile });
  await client.put("a", "b");
  await local.stopOne(0);
  const channels = channelsAnnouncing([], olderFeatures);
  const hello = { kind: "hello", protocol: wireProtocol, cluster: "test", from: 0, to: 1, channels };
  const { host, port } = local.servers.get(1)!.peerAddress;
  const socket = connect(port, host).resume();
  socket.write(greetingOf({ ...hello, directory: "disk", session: 2 ** 30 } as never));
  await once(socket, "close");
  expect(log).toContainEqual(expect.stringMatching(step));
  expect((await client.connection.status()).get(1)!.unreached).toEqual([{ id: 0, why: expect.stringMatching(step) }]);
});

it.each([
  ["whose greeting has no features", null, "0.1.0"],
  ["whose greeting lacks a feature", olderFeatures, "0.3.0"],
  ["that only its report reveals", featureNames, "0.5.0"],
])("quorate status names the upgrade step for an older replica %s", async (_what, features, version) => {
  await using local = await LocalReplicas.start({ only: [0, 1] });
  await poseAs(local, 2, features, version);
  const answer = await commandAnswer(local, "status");
  expect(answer.replaceAll(/\s+/g, " ")).toMatch(new RegExp(`Replica 2: \\S+ \\(it ${step.source}\\)`));
});

it("an operator's call fails with the upgrade step if all replicas are too old", async () => {
  await using local = await LocalReplicas.start({ replicas: 1, only: [] });
  await poseAs(local, 0, featureNames, "0.4.0");
  await using client = await KeyValueClient.open({ cluster: local.cluster.clusterFile });
  await expect(client.connection.changeMembers({ removed: [0] })).rejects.toThrow(step);
});
