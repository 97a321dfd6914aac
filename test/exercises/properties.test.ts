// Each way to violate each property of a grader, and the correct runs that come closest.
import { describe } from "vitest";
import { handInScenario } from "../../src/course/lab/exercises/hand-in.ts";
import { findExercise } from "../../src/course/lab/exercises/index.ts";
import { idleHandIn } from "../../src/course/lab/exercises/own-exercise.ts";
import { prepare } from "../../src/tools/simulator/index.ts";
import { testRuns, type WrittenRuns } from "../support/written-run.ts";

const willing = "0!commit 1!vote:yes 2!vote:yes";
const allDecide = (outcome: string): string => [0, 1, 2].map((node) => `${node}<decide:${outcome}`).join(" ");
const allDeliver = (message: string): string => [0, 1, 2].map((node) => `${node}<deliver:${message}`).join(" ");
const elections = (count: number): string => Array.from({ length: count }, (_, term) => `0<elected:${term}`).join(" ");
const sent = "0!send:1;m 0<stamp:m;[1,0,0]";
const broadcast = (prefix: string): WrittenRuns => [
  [`0!broadcast:a ${allDeliver("0;a")}`],
  ["0!broadcast:a 0<deliver:0;a 0crash"],
  ["0!broadcast:a 0<deliver:0;a 1<deliver:0;a 2crash"],
  ["0!broadcast:a", `${prefix}1: process 0, which is correct, never delivers "a"`],
  [`0!broadcast:a ${allDeliver("0;a")} 1<deliver:0;a`, `${prefix}2: process 1`],
  [allDeliver("0;a"), `${prefix}3: process 0 delivers "a" of process 0, which never broadcast it`],
  ["0!broadcast:a 0crash 1<deliver:2;a 2<deliver:2;a", `${prefix}3: process 1 delivers "a" of process 2`],
  ["0!broadcast:a 0crash 1<deliver:0;a", `${prefix}4: process 1 delivers "a" of process 0, but process 2,`],
];

const tables: { readonly [exerciseAndTest: string]: WrittenRuns } = {
  "two-phase-commit all-faults": [
    [`${willing} ${allDecide("commit")}`],
    [`0!commit 1!vote:yes 2!vote:no ${allDecide("abort")}`],
    [`${willing} 0<gaveUp ${allDecide("abort")}`],
    [`${willing} 2crash 0<decide:abort`],
    ["0!commit 1!vote:yes 0<gaveUp 0<decide:abort"],
    [`${willing} 0crash 0recover`],
    [
      `${willing} 0<decide:commit 2crash 1<decide:abort`,
      "AC1: process 0 decides to commit, and then process 1 decides to abort",
    ],
    [
      `${willing} 0<decide:commit 0crash 0recover 0<decide:abort`,
      "AC1: process 0 decides to commit, and then process 0",
    ],
    ["0<decide:maybe", 'AC1: process 0 decides "maybe", not'],
    [
      `0!commit 1!vote:yes 2!vote:no ${allDecide("commit")}`,
      "AC2: process 0 decides to commit, although process 2 has not voted yes",
    ],
    ["0!commit 2!vote:yes 0<decide:commit", "AC2: process 0 decides to commit, although process 1 has not voted yes"],
    ["1!vote:yes 2!vote:yes 1<decide:commit", "AC2: process 1 decides to commit, although process 0 was not asked"],
    [`${willing} ${allDecide("abort")}`, "AC3: process 0 decides to abort without a no"],
    [`${willing} 0<decide:commit 1<decide:commit`, "AC4: all processes are up, but process 2 never"],
    [`${willing} ${allDecide("commit")} 1!vote:no`, "AC4: all processes are up, but process 1 never"],
    ["0!commit 1crash", "AC5: process 0 never answers"],
    ["0!commit 0<gaveUp", "AC5: process 0 never answers"],
  ],
  "two-phase-commit votes": [
    [`0!commit 1!vote:no 2!vote:yes ${allDecide("abort")}`],
    ["0!commit 1!vote:yes 0<gaveUp 0<decide:abort"],
    [`${willing} 0<gaveUp ${allDecide("abort")}`, "AC3: process 0 decides to abort, although nothing fails"],
  ],
  "exactly-once-rpc all-faults": [
    ['1!append:a 1<result:["a"] 1!append:a 1<result:["a","a"]'],
    ['1!append:a 2!append:b 2<result:["a","b"] 1<result:["a"]'],
    ['1!append:a 1crash 1recover 2!append:b 2<result:["a","b"]'],
    ['1!append:a 1<result:["a"] 1<result:["a"]', "E1: process 1 indicates result, but no request"],
    ['1!append:a 1crash 1recover 1<result:["a"]', "E1: process 1 indicates result"],
    ['1!append:a 1<result:["a","a"]', 'E2: process 1 gets ["a", "a"], but "a" was requested only once'],
    ['1!append:a 1<result:["x","a"]', 'E2: process 1 gets ["x", "a"], but "x" was never requested'],
    [
      '1!append:a 2!append:b 2crash 1<result:["a","b"]',
      'E3: process 1 appends "a" and gets ["a", "b"], which does not end',
    ],
    ["1!append:a 1<result:a", 'E3: process 1 appends "a" and gets "a", which does not end'],
    [
      '1!append:a 1<result:["a"] 1!append:a 1<result:["a"]',
      'E3: process 1 appends "a" and gets ["a"], but the list had length 1',
    ],
    [
      '1!append:a 2!append:b 1<result:["a"] 2<result:["b"]',
      'E4: process 2 gets ["b"], but an earlier result was ["a"]',
    ],
    ['1!append:a 2!append:b 1<result:["a"] 1!append:c 1<result:["a","c"] 2<result:["a","b"]', "E4: process 2"],
    ["1!append:a", 'E5: process 1 calls append("a") in event 0, and never gets a result'],
  ],
  "vector-clocks all-faults": [
    [`${sent} 1<deliver:0;m;[1,1,0] 2!local:x 2<stamp:x;[0,0,1]`],
    [`${sent} 1crash`],
    [`${sent} 0crash`],
    [
      `${sent} 1<deliver:0;m;[0,1,0]`,
      'V1: "m" happened before the delivery of "m", but [1, 0, 0] is not less than [0, 1, 0]',
    ],
    [`${sent} 1<deliver:0;m;[1,0,0]`, 'V1: "m" happened before the delivery of "m"'],
    ["0!local:x 0<stamp:x;[2,0,0] 0!local:y 0<stamp:y;[1,0,0]", 'V1: "x" happened before "y"'],
    [
      "0!local:x 0<stamp:x;[1,0,0] 1!local:y 1<stamp:y;[1,1,0]",
      'V2: "x" and "y" are concurrent, but [1, 0, 0] is at most [1, 1, 0]',
    ],
    ["0!local:x 0<stamp:x;[1,1,0] 1!local:y 1<stamp:y;[0,1,0]", 'V2: "y" and "x" are concurrent'],
    ["0<stamp:x;[1,0,0]", 'V3: process 0 stamps "x" twice, or without a request'],
    [`${sent} 1<deliver:0;m;[1,1,0] 1<deliver:0;m;[1,2,0]`, 'V3: process 1 delivers "m" from process 0 twice'],
    [`${sent} 0crash 1<deliver:2;m;[1,1,0]`, 'V3: process 1 delivers "m" from process 2 twice'],
    ...["[1,0]", "[1,0,0,0]", "[1,-1,0]", "[1.5,0,0]", "1"].map(
      (vector) => [`0!local:x 0<stamp:x;${vector}`, 'V3: process 0 stamps "x" with'] as const,
    ),
    ["0!local:x", 'V4: process 0 never stamps "x"'],
    [sent, 'V4: process 1 never delivers "m" from process 0'],
  ],
  "reliable-broadcast all-faults": broadcast("RB"),
  "causal-broadcast all-faults": [
    ...broadcast("CRB"),
    [`0!broadcast:a 1!broadcast:b ${allDeliver("1;b")} ${allDeliver("0;a")}`],
    [
      `0!broadcast:a 0!broadcast:b ${allDeliver("0;b")} ${allDeliver("0;a")}`,
      'CRB5: process 0 delivers "b" of process 0 before "a"',
    ],
    [
      "0!broadcast:a 0crash 1<deliver:0;a 1!broadcast:b 1crash 2<deliver:1;b",
      'CRB5: process 2 delivers "b" of process 1 before "a"',
    ],
  ],
  "atomic-register all-faults": [
    ["0!write:a 1!read 1<readReturn:null 2!read 2<readReturn:a 0<writeReturn"],
    ["0!write:a 0crash 1!read 1<readReturn:a"],
    ["0!write:a", 'NNAR1: process 0 calls write("a")'],
    ["1!read", "NNAR1: process 1 calls read()"],
    ["0!write:a 0<writeReturn 0<writeReturn", "R1: process 0 indicates writeReturn"],
    ["0!write:a 0<writeReturn 1!read 1<readReturn:null", "LIN:"],
    ["0!write:a 1!read 1<readReturn:a 2!read 2<readReturn:null 0<writeReturn", "LIN:"],
    ["1!read 1<readReturn:a", "LIN:"],
  ],
  "paxos all-faults": [
    ["0!propose:a 1!propose:b 0<decide:b 1<decide:b 0!propose:c 0<decide:b"],
    ["0!propose:a 0crash 0recover"],
    ["0!propose:a 1<decide:a", "C1: process 0 never answers"],
    ["0!propose:a 0<decide:a 0!propose:b", "C1: process 0 never answers"],
    ["0!propose:a 0<decide:b", 'C2: process 0 decides "b", which was never proposed'],
    ["0!propose:a 1!propose:b 0<decide:a 0crash 1<decide:b", 'C4: process 0 decides "a" and process 1 decides "b"'],
    ["0!propose:a 0<decide:a 0!propose:b 0<decide:b", 'C4: process 0 decides "a" and process 0 decides "b"'],
  ],
  "raft all-faults": [
    ["0!execute:a 0<elected:1 1<elected:2 0<apply:a@0.1 0<done:a 0crash 0recover 0<apply:a@0.1 1<apply:a@0.1"],
    [elections(13)],
    ["0!execute:a 0crash 0recover"],
    ["0<elected:1 1<elected:2 2<elected:1", "ElectionSafety: process 0 and process 2 are both elected in term 1"],
    ["0<elected:1.5", "ElectionSafety: process 0 is elected in term 1.5, which is not an integer"],
    ["0!execute:a 1<apply:a@0.1 2<apply:a@0.1 0<elected:1 0<apply:a@0.1 0<done:a"],
    ["0!execute:a 1<apply:a@0.1 2<apply:a@0.1 0crash 0recover 0<apply:a@0.1"],
    ["0!execute:a 1<apply:a@0.1 2<apply:a@0.1 0<apply:a@0.1 0<done:a", "ElectionSafety: all servers have applied"],
    [
      "0!execute:a 0<elected:1 0<apply:a@0.1 0<done:a 1<apply:a@0.2",
      'StateMachineSafety: as command 1, process 0 applies "a@0.1" and process 1 applies "a@0.2"',
    ],
    ["0!execute:a 0<elected:1 0<apply:a@0.1 0crash 0recover 0<apply:a@0.2", "StateMachineSafety: as command 1"],
    ["0!execute:a 0<elected:1 0<apply:b@0.1 0<done:a", 'Validity: process 0 applies "b@0.1", which was never'],
    ["0!execute:a 0<elected:1 0<apply:a 0<done:a", 'Validity: process 0 applies "a"'],
    ["1!execute:a 0<elected:1 0<apply:a@1.1", "Progress: process 1 never applies"],
  ],
  "key-value all-faults": [
    ["0!append:x;a. 0<result:a. 0!append:x;a. 0<result:a.a. 1!put:x;b. 1<result:b. 0!get:y 0<result:"],
    ["0!append:x;a. 1!append:x;b. 0<result:b.a. 1<result:b."],
    ["0!append:x;a. 0crash 0recover 0!get:x 0<result: 0!get:x 0<result:a."],
    ["0!get:x 0<result: 0<result:", "KV1: process 0 indicates result, but no request"],
    ["0!get:x 0<result", "KV2: process 0 calls get(x) and gets undefined, which is not a string"],
    ["0!put:x;a. 0<result:a. 0!get:x 0<result:", "KV3: get(x)"],
    ["0!put:x;a. 0<result:a. 0!put:x;b. 0<result:b. 1!get:x 1<result:a.", 'KV3: get(x) → "a." of process 1'],
    ["0!put:x;a. 0<result:a. 0!append:x;b. 0<result:b.", 'KV3: append(x, "b.") → "b." of process 0'],
    ["1!get:x", 'KV4: process 1 calls get("x")'],
  ],
  "sharded-store basic": [
    ["0!get:x 0<result: 0!awaitFinish 0<finished"],
    ["0!reconfigure 1<ready:2"],
    ["0!reconfigure 0!reconfigure 2<ready:3 1<ready:2"],
    ["0!reconfigure 1<shutDown"],
    ["0!reconfigure 1crash"],
    [
      "0!reconfigure 0!reconfigure 1<ready:2",
      "Reconfiguration: no server in the group of process 1 ever indicates ready(3)",
    ],
    ["0!put:x;a. 0<result:a. 0!awaitFinish 0<finished 0!get:x 0<result:", "KV3: get(x)"],
  ],
  "raft leader-fails": [
    ["0<elected:1 1crash"],
    ["0<elected:1 0crash 1<elected:2"],
    ["1<elected:2 0<elected:1 0crash"],
    ["0crash", "LeaderElection: no server ever indicates elected(term)"],
    ["0<elected:1 0crash 0recover", "LeaderElection: process 0 crashes as the leader of term 1"],
  ],
  "raft-snapshots all-faults": [
    ["0!execute:a 0<elected:1 0<apply:a@0.1;2 0<done:a 0crash 0recover 0<apply:a@0.1;2 1<apply:a@0.1;2"],
    ["0!execute:a 0<elected:1 0<apply:a@0.1 0<done:a", "StateMachineSafety: process 0 applies"],
    ["0!execute:a 0<elected:1 0<apply:a@0.1;1 0<done:a 0<apply:a@0.2;1", "StateMachineSafety: process 0 applies"],
    ["0!execute:a 0<elected:1 0<apply:a@0.1;1 0<done:a 1<apply:a@0.1;2", "StateMachineSafety: as command 1"],
    ["0<elected:1 0<restore:x", 'RestoredState: process 0 restores "x"'],
  ],
  "echo all-faults": [
    ["0!call:1;a 1<heard:a 1<heard:a 0<echoed:a 1<heard:a"],
    ["0!call:1;a 1<heard:a", 'Termination: process 0 never indicates echoed("a")'],
    ["1<heard:a", 'OneEcho: process 1 indicates heard("a"), but no process has called'],
    ["0!call:1;a 0<heard:a 1<heard:a 0<echoed:a", 'OneEcho: process 0 indicates heard("a"), but that call is for'],
    ["0!call:1;a 0<echoed:a", 'OneEcho: process 0 indicates echoed("a"), but process 1 has not'],
    ["0!call:1;a 1<heard:a 1<echoed:a", 'OneEcho: process 1 indicates echoed("a"), but that is a call of process 0'],
    ["0!call:1;a 1<heard:a 0<echoed:a 0<echoed:a", 'OneEcho: process 0 indicates echoed("a"), but it has indicated'],
  ],
  "raft stable-leader": [
    [elections(12)],
    [elections(13), "StableLeader: nothing fails, but process 0 wins election number 13"],
  ],
};

describe.each(Object.entries(tables))("%s", (key, rows) => {
  const [name, test] = key.split(" ");
  const exercise = findExercise(name)!;
  const { setup, model } = prepare(handInScenario(exercise, idleHandIn(exercise)), { test: test! });
  testRuns(rows, setup.properties, model);
});
