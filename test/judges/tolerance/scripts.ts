// What the clients do. An outcome contains nothing that depends on the speed of the server or the machine.
import { once } from "node:events";
import { type AddressInfo, connect, createServer } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { codes } from "../../../src/service/server/frontends/etcd/statuses.ts";
import type { DrivenCall, Driver, Metadata } from "./driver.ts";

export interface Script {
  /** The driver is connected to `address`. No other run uses the key. */
  readonly run: (driver: Driver, key: Buffer, address: string) => Promise<object>;
  /** Part of the outcome with etcd. It shows that the script and the driver work. */
  readonly expected: object;
  /** The script sends something that both servers refuse. */
  readonly mayBeRefused?: true;
}

type Pending = Pick<DrivenCall<never>, "status">;

const times = <T>(count: number, make: (at: number) => T): T[] => Array.from({ length: count }, (_, at) => make(at));
const statusesOf = (calls: readonly Pending[]): Promise<number[]> => Promise.all(calls.map(({ status }) => status));
const distinct = (statuses: readonly number[]): number[] => [...new Set(statuses)].sort((one, other) => one - other);

const versionOf = async (driver: Driver, key: Buffer): Promise<number | undefined> => {
  const call = driver.call("Range", { key });
  await call.status;
  return call.responses[0]?.kvs[0]?.version.toNumber();
};

const watching = async (driver: Driver, key: Buffer, count = 1, metadata: Metadata = []) => {
  const watches = times(count, () => driver.call("Watch", { create_request: { key } }, { metadata }));
  await driver.until("the watches begin", () => watches.every((one) => one.hasEnded || one.responses.length > 0));
  return watches;
};

type Disturb = (driver: Driver, key: Buffer, address: string) => Pending[];

/**
 * Rust's h2 closes its own connection after 1,024 late frames for calls that it has canceled, with etcd too. A call has
 * at most three, so a connection may cancel 15 rounds of 20 calls.
 */
const rounds = 15;
const connections = 5;

/** In each round, `disturb` starts calls that may fail, and five puts follow. A watch follows their key. */
const putInRounds = async (driver: Driver, key: Buffer, address: string, disturb: Disturb) => {
  driver.connect(address);
  const watch = (await watching(driver, key))[0]!;
  const [puts, others] = [[] as number[], [] as number[]];
  for (let round = 0; round < rounds; round++) {
    const disturbing = disturb(driver, key, address);
    puts.push(...(await statusesOf(times(5, () => driver.call("Put", { key })))));
    others.push(...(await statusesOf(disturbing)));
  }
  const version = await versionOf(driver, key);
  const events = (): number => watch.responses.flatMap((response) => response.events).length;
  await driver.until("the watch has all events", () => watch.hasEnded || events() === version);
  return { puts, others, version, hasWatchEnded: watch.hasEnded };
};

const putsBeside = (disturb: Disturb): Script => ({
  expected: {
    puts: [codes.ok],
    versions: times(connections, () => 5 * rounds),
    hasWatchEnded: false,
    hasDisturbed: true,
    isUnavailable: false,
  },
  run: async (driver, key, address) => {
    const results = [];
    for (let at = 0; at < connections; at++)
      results.push(await putInRounds(driver, Buffer.from(`${key} ${at}`), address, disturb));
    const others = results.flatMap((result) => result.others);
    return {
      puts: distinct(results.flatMap(({ puts }) => puts)),
      versions: results.map(({ version }) => version),
      hasWatchEnded: results.some(({ hasWatchEnded }) => hasWatchEnded),
      hasDisturbed: others.some((status) => status !== codes.ok),
      isUnavailable: others.includes(codes.unavailable),
    };
  },
});

/** Cancels each call at once, or up to 4 ms later. */
const canceled = (driver: Driver, key: Buffer): Pending[] =>
  times(20, (at) => {
    const call = at % 4 === 3 ? driver.call("Watch", { create_request: { key } }) : driver.call("Range", { key });
    if (at % 5 === 0) call.cancel();
    else setTimeout(call.cancel, at % 5);
    return call;
  });

/** No event ends the watch, so at least one deadline expires, however fast the server is. */
const hurried = (driver: Driver, key: Buffer): Pending[] => [
  ...times(19, (at) => driver.call("Range", { key }, { timeoutMs: 1 + (at % 5) })),
  driver.call("Watch", { create_request: { key } }, { timeoutMs: 5 }),
];

/** Fields as "name=value|name=value". A library may refuse or drop some of them itself. */
const oddMetadata = [
  ...["x-team=billing ", "x-team= billing", "x-team=", "authorization=Bearer ", "token=a|token=b", "cookie=a|cookie=b"],
  ...["hasleader=true|hasleader=true", "origin=https://example.com", "sec-fetch-site=cross-site", "host=other.example"],
  ...["upgrade=h2c", "keep-alive=timeout", "proxy-connection=close", "transfer-encoding=chunked", "connection=close"],
  ...["content-length=1", "content-length=1000", "content-length=none", "te=gzip", "expect=100-continue"],
  ...["grpc-encoding=identity", "grpc-encoding=", "user-agent=a b ", `x-large=${"a".repeat(60_000)}`],
];

const withOddMetadata: Script = {
  expected: { "x-team=": codes.ok, "origin=https://example.com": codes.ok },
  mayBeRefused: true,
  run: async (driver, key, address) => {
    const outcome: Record<string, number> = {};
    for (const text of oddMetadata) {
      const metadata = text.split("|").map((field) => field.split("=") as [string, string]);
      // A library may take a refusal badly, which must not affect the next call.
      driver.connect(address);
      outcome[text.slice(0, 40)] = await driver.call("Put", { key }, { metadata }).status;
    }
    return { ...outcome, version: await versionOf(driver, key) };
  },
};

const withManyWatches: Script = {
  expected: { endedWatches: 0, get: codes.ok },
  run: async (driver, key) => {
    const watches = await watching(driver, key, 2_100, [["x-access-token", "e".repeat(8_000)]]);
    const get = await driver.call("Range", { key }).status;
    return { endedWatches: watches.filter(({ hasEnded }) => hasEnded).length, get };
  },
};

const linkBytesPerMs = 400;

/** The responses take a minute. Even with large socket buffers, the last ones wait at the server for more than 30 s. */
const overSlowLink: Script = {
  expected: { gets: [codes.ok] },
  run: async (driver, key, address) => {
    await driver.call("Put", { key, value: Buffer.alloc(10_000) }).status;
    const link = createServer(async (near) => {
      const far = connect(Number(address.split(":")[1]), "127.0.0.1");
      near.on("error", () => undefined).once("close", () => far.destroy());
      near.pipe(far);
      try {
        for await (const bytes of far) await sleep(bytes.length / linkBytesPerMs).then(() => near.write(bytes));
      } catch {
        // The client has left.
      }
      near.end();
    });
    await once(link.listen(0, "127.0.0.1"), "listening");
    driver.connect(`127.0.0.1:${(link.address() as AddressInfo).port}`);
    const gets = await statusesOf(times(2_400, () => driver.call("Range", { key })));
    link.close();
    return { gets: distinct(gets) };
  },
};

export const scripts: Readonly<Record<string, Script>> = {
  cancellations: putsBeside(canceled),
  "short deadlines": putsBeside(hurried),
  "calls that end while their channel connects": putsBeside((driver, key, address) => {
    driver.connect(address);
    return [...hurried(driver, key), ...canceled(driver, key)];
  }),
  "odd metadata": withOddMetadata,
  "2,100 watches with large metadata": withManyWatches,
  "a slow link": overSlowLink,
};
