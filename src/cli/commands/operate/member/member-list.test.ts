import { expect, it } from "vitest";
import { type Connection, memberLine, membersOf, type Probe } from "./member-list.ts";

/** As with the files of `quorate setup`, a replica knows itself only as `[::]`. */
const reportOf = (member: number, hasPeers: boolean) => {
  const hostOf = (id: number): string => (id === member ? "[::]" : `db${id}`);
  const ids = [0, 1, 2, 3];
  return {
    member,
    term: 1,
    role: member === 0 ? "leader" : "follower",
    leader: 0,
    configuration: { voters: [0, 1, 2], votersOutgoing: [], learners: [3] },
    endpoints: ids.map((id) => ({ id, client: `${hostOf(id)}:7700` })),
    peers: hasPeers ? ids.map((id) => ({ id, peer: `${hostOf(id)}:7600` })) : [],
  };
};

/** The lines of a cluster in which replica 2 is too slow for the status, and replica 3 is down. */
const listed = async (hasPeers: boolean): Promise<string[]> => {
  const connection = {
    status: async () => new Map([0, 1, 2, 3].map((id) => [id, id < 2 ? reportOf(id, hasPeers) : null])),
    endpoints: new Map([0, 1, 2, 3].map((id) => [id, { host: `db${id}`, port: 7700 }])),
  } as unknown as Connection;
  const probe: Probe = (id) => (id === 2 ? Promise.resolve({} as never) : Promise.reject(new Error("down")));
  return (await membersOf(connection, probe)).map(memberLine);
};

it("members are listed with the addresses at which others reach them, and a slow one is not unreachable", async () => {
  expect(await listed(true)).toEqual([
    "0\tvoter\tdb0:7600\tdb0:7700\n",
    "1\tvoter\tdb1:7600\tdb1:7700\n",
    "2\tvoter\tdb2:7600\tdb2:7700\n",
    "3\tlearner\tdb3:7600\tdb3:7700\tunreachable\n",
  ]);
});

it("a peer address that no replica reports is listed as a dash", async () => {
  expect((await listed(false))[0]).toBe("0\tvoter\t-\tdb0:7700\n");
});
