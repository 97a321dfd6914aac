// A known bug shows one way to violate a property. These runs show the others, and the correct runs that come closest.
import { describe } from "vitest";
import * as byzantine from "../../src/course/textbook/byzantine/broadcast.properties.ts";
import { strongValidity, weakValidity } from "../../src/course/textbook/byzantine/consensus/properties.ts";
import { chainGrowth, commonPrefix } from "../../src/course/textbook/byzantine/proof-of-work/properties.ts";
import { generalsProperties } from "../../src/course/textbook/byzantine/properties.ts";
import * as discipline from "../../src/course/textbook/clocks/physical/discipline.properties.ts";
import * as clocks from "../../src/course/textbook/clocks/properties.ts";
import * as commit from "../../src/course/textbook/commit/properties.ts";
import { commandLogProperties } from "../../src/course/textbook/consensus/log/properties.ts";
import { consensusProperties, regularConsensusProperties } from "../../src/course/textbook/consensus/properties.ts";
import * as dataTypes from "../../src/course/textbook/convergence/data-types.properties.ts";
import * as convergence from "../../src/course/textbook/convergence/properties.ts";
import * as repair from "../../src/course/textbook/convergence/repair.properties.ts";
import * as detectors from "../../src/course/textbook/detectors/properties.ts";
import * as election from "../../src/course/textbook/election/properties.ts";
import * as generals from "../../src/course/textbook/generals/properties.ts";
import * as links from "../../src/course/textbook/links/properties.ts";
import * as swim from "../../src/course/textbook/membership/swim.properties.ts";
import { timeToRefute } from "../../src/course/textbook/membership/swim-accuracy.properties.ts";
import * as views from "../../src/course/textbook/membership/view.properties.ts";
import * as mutex from "../../src/course/textbook/mutex/properties.ts";
import * as registers from "../../src/course/textbook/registers/properties.ts";
import * as rpc from "../../src/course/textbook/rpc/properties.ts";
import * as sharding from "../../src/course/textbook/sharding/properties.ts";
import { snapshotProperties } from "../../src/course/textbook/snapshots/properties.ts";
import * as transactions from "../../src/course/textbook/transactions/properties.ts";
import type { AnyProperty } from "../../src/tools/checkers/index.ts";
import { testRuns, type WrittenRuns } from "../support/written-run.ts";

const model = { network: "fair-loss", nodes: "crash-recovery", timing: "asynchronous" } as const;
const atAll = (indication: string): string => [0, 1, 2].map((node) => `${node}<${indication}`).join(" ");
const yes = "1!vote:7;yes 2!vote:7;yes";
const wroteA = "0!write:a 0<writeReturn";
const isLess = (a: number, b: number): boolean => a < b;
const isBelow = (a: number[], b: number[]): boolean => a.every((count, at) => count <= b[at]!) && `${a}` !== `${b}`;
/** The first updates of each process, by their number. */
const seen = (...counts: number[]): string => JSON.stringify(counts.map((upTo) => ({ upTo, beyond: [] })));
const stored = (value: string, counter: number): string =>
  `stored:${JSON.stringify({ value, timestamp: { counter, writer: 0 } })}`;
const insert = (value: string): string => `update:{"kind":"insert","index":0,"value":"${value}"}`;
const insertedA = `0!${insert("a")} 0<changed:["a"];${seen(1)}`;
const wroteX = `0!update:x 0<changed:x;${seen(1)}`;
const [appendA, readNothing] = ['[{"kind":"append","key":"x","value":"a"}]', '[{"kind":"read","key":"x","value":[]}]'];
const cut = (...balances: number[]): string => balances.map((sum, node) => `${node}<recorded:${sum}`).join(" ");
const inTransit = (...names: string[]): string =>
  `0<inTransit:[] 1<inTransit:${JSON.stringify(names.map((name) => ({ name, amount: 2 })))} 2<inTransit:[]`;

const judge = (properties: readonly AnyProperty[], name: string, runs: WrittenRuns): void =>
  void describe(`the properties of ${name}`, () => testRuns(runs, properties, model));

judge(commit.nonBlockingCommitProperties([1, 2]), "non-blocking commit", [
  [`${yes} ${atAll("decide:7;commit")}`],
  [`${yes} 0<gaveUp:7 ${atAll("decide:7;abort")}`],
  [`${yes} 2crash 1<decide:7;abort`],
  [`${yes} 0crash 1<decide:7;commit`, "NBAC1: process 2 never decides on transaction 7"],
  ["1<inDoubt:7", "NBAC1: process 1 never decides on transaction 7: it stays in doubt"],
  [`${yes} 0<gaveUp:8 ${atAll("decide:7;abort")}`, "NBAC2: process 0 aborts transaction 7"],
  [
    `1!vote:7;yes 2!vote:7;no ${atAll("decide:7;commit")}`,
    "NBAC3: process 0 commits transaction 7, for which process 2",
  ],
  [
    `${yes} ${atAll("decide:7;commit")} 0<decide:8;commit`,
    "NBAC3: process 0 commits transaction 8, for which process 1",
  ],
  [`${yes} ${atAll("decide:7;commit")} 1<decide:7;commit`, "NBAC4: process 1 decides twice"],
  [
    `${yes} 2<decide:7;commit 2crash 1<decide:7;abort`,
    "NBAC5: transaction 7: process 2 decides commit, process 1 abort",
  ],
]);

judge([commit.commitTermination("T")], "blocking commit", [
  [`${yes} 0crash`],
  ["0!commit:7", "T: process 0 never decides"],
]);

judge(consensusProperties(), "uniform consensus", [
  ["0!propose:a 0crash 0recover"],
  ["0!propose:a 1<decide:a", "C1: process 0 proposed"],
  ["0!propose:a 0<decide:b", 'C2: process 0 decides "b"'],
  ["0!propose:a 0<decide:a 0<decide:a", "C3: process 0"],
  ["0!propose:a 1!propose:b 0<decide:a 0crash 1<decide:b", "C4: process 0"],
]);

judge(regularConsensusProperties(), "regular consensus", [
  ["0!propose:a 1!propose:b"],
  ["0!propose:a 1!propose:b 0<decide:a 0crash 1<decide:b 2<decide:b"],
  ["0!propose:a 1!propose:b 2crash 0<decide:a", "C1: process 1 proposed"],
  ["0!propose:a 1!propose:b 0<decide:a 1<decide:a 2<decide:b", 'C4: process 0 decides "a" and process 2'],
]);

judge(commandLogProperties(model), "a replicated log", [
  [`0!propose:a ${atAll("committed:1;null")} ${atAll("committed:2;a")} 0<committed:3;null`],
  ["0!propose:a 0crash 0recover"],
  [
    "0!propose:a 2<committed:1;null 2crash 0<committed:1;a 1<committed:1;a",
    "LOG1: at index 1, process 2 commits a no-op",
  ],
  ["0<committed:2;null", "LOG2: process 0 commits index 2 when 1 is next"],
  ["0<committed:1;null 0<committed:1;null", "LOG2: process 0 commits index 1 when 2 is next"],
  ["0<committed:1;a", 'LOG3: process 0 commits "a"'],
  ["0!propose:a", 'LOG4: process 0 proposed "a"'],
  [`0!propose:a ${atAll("committed:1;a")} 2crash 2recover`, "LOG5: process 2 never learns that index 1"],
]);

judge(
  [links.reliableDelivery("PL1"), links.noDuplication("PL2"), links.noCreation("PL3"), links.fifoDelivery("PL4")],
  "FIFO perfect links",
  [
    ["0!send:1;a 0!send:2;a 2<deliver:0;a 1<deliver:0;a"],
    ["0!send:1;a 1crash"],
    ["0!send:1;a 0crash 0recover"],
    ["0!send:1;a 1crash 1recover", 'PL1: process 1 never delivers "a"'],
    ["0!send:1;a 1<deliver:0;a 1<deliver:0;a", 'PL2: process 1 delivers "a" from process 0 twice'],
    ["0!send:1;a 0crash 2<deliver:0;a", "PL3: process 2"],
    ["0!send:1;a 0crash 1<deliver:2;a", 'PL3: process 1 delivers "a" from process 2'],
    ["0!send:1;a 0crash 1<deliver:0;b", 'PL3: process 1 delivers "b"'],
    ["0!send:1;a 0!send:1;b 0crash 1<deliver:0;b", 'PL4: process 1 delivers "b" of process 0 before "a"'],
  ],
);

judge([links.fairLoss("FLL1", 2), links.finiteDuplication("FLL2", 2)], "fair-loss links", [
  ["0!send:1;a"],
  ["0!send:1;a 1<deliver:0;a 1<deliver:0;a"],
  ["0!send:1;a 0!send:1;a", "FLL1: process 0 sends"],
  ["0!send:1;a 1<deliver:0;a 1<deliver:0;a 1<deliver:0;a", "FLL2:"],
]);

judge([links.stubbornDelivery("SL1", 2)], "stubborn links", [
  ["0!send:1;a 1<deliver:0;a 1<deliver:0;a"],
  ["0!send:1;a 1<deliver:0;a", "SL1: process 1"],
]);

judge([links.survivesRecovery("L")], "logged links", [
  ["1<deliver:0;a 1crash 1recover 1<deliver:0;a 1<deliver:0;b"],
  ["1<deliver:0;a 1crash 1recover 1crash 1recover 1<deliver:0;b", 'L: process 1 recovers and delivers "b"'],
]);

judge(
  [
    rpc.executedAtMostOnce("ONCE"),
    rpc.answeredWasExecuted("RAN"),
    rpc.executedAtLeastOnce("ENDS"),
    rpc.acknowledgedSurvives("KEPT"),
  ],
  "remote calls",
  [
    ["1!like:5 2!like:5 0<executed:1;5;like 0<executed:2;5;like 1<liked:5 2<liked:5"],
    ["1!like:5 0<executed:1;5;like 1<liked:5 0crash 0recover 0<executed:1;5;like 0<restored"],
    ["0<executed:1;5;like 0<executed:1;5;like", "ONCE: the server has the effect of call 5 (like) of process 1 twice"],
    ["1!like:5 0<executed:2;5;like 1<liked:5", "RAN: call 5 (liked) of process 1"],
    ["1!like:5 0<executed:1;5;like 1<failed:5", "ENDS: call 5 (like) of process 1 is never answered"],
    ["1!like:5 0<executed:1;5;like 1<liked:5 0crash 0recover 0<restored", "KEPT: call 5 (like) of process 1"],
  ],
);

judge([rpc.everyCallEnds("ENDS"), rpc.notExecutedLate("LATE", 15, 5)], "calls with a deadline", [
  ["1!like:5 1<failed:5 0<executed:1;5;like"],
  [
    "1!like:5 1<failed:5 2crash 0<executed:1;5;like",
    "LATE: the server executes call 5 (like) of process 1 15 ms after",
  ],
  ["1!like:5 0<executed:1;5;like", "ENDS: call 5"],
]);

judge([registers.regularValidity("V"), registers.noInversion("ORDER")], "an atomic register", [
  [`${wroteA} 0!write:b 1!read 2!read 1<readReturn:b 2<readReturn:a`],
  [`${wroteA} 1!read 0!write:b 0<writeReturn 1<readReturn:a`],
  [
    `${wroteA} 0!write:b 0<writeReturn 1!read 1<readReturn:a`,
    'V: process 1 reads "a", but the last value written before was "b"',
  ],
  [`${wroteA} 0!write:b 1!read 1<readReturn:null`, "V: process 1 reads null"],
  [`${wroteA} 0!write:b 1!read 1<readReturn:b 2!read 2<readReturn:a`, 'ORDER: process 2 reads "a"'],
]);

judge([registers.safeValidity("V")], "a safe register", [
  [`${wroteA} 0!write:b 1!read 1<readReturn:x`],
  [`${wroteA} 1!read 1<readReturn:x`, 'V: process 1 reads "x"'],
]);

judge([mutex.mutualExclusion("ME1"), mutex.noStarvation("ME2")], "mutual exclusion", [
  ["0!acquire 1!acquire 0<enter 0!release 1<enter 1crash 2<enter"],
  ["0<enter 2!release 1<enter", "ME1: process 1 enters the critical section while process 0"],
  ["0!acquire 1!acquire 0<enter", "ME2: process 1 waits forever"],
]);

judge([election.eventualDetection("LE1"), election.leaderAccuracy("LE2")], "leader election", [
  [`${atAll("leader:2")} 2crash 0<leader:1 1<leader:1`],
  [`${atAll("leader:2")} 2crash 0<leader:0`, "LE1: process 1 has no correct process"],
  [`${atAll("leader:2")} 0<leader:1`, "LE2: process 0 elects process 1 while process 2"],
  ["0<leader:2 2<leader:2 1<leader:1", "LE2: process 1 elects process 1 while process 2"],
]);

judge([election.eventualAccuracy("ELD1"), election.eventualAgreement("ELD2", 15)], "an eventual leader", [
  [`0<trust:0 ${atAll("trust:2")}`],
  ["0<trust:2 1<trust:2 2crash", "ELD1: process 0 trusts process 2, which is not correct"],
  ["0<trust:2 1<trust:1 2<trust:2", "ELD2: process 0 trusts process 2, process 1 trusts process 1"],
  [`${atAll("trust:2")} ${atAll("trust:1")}`, "ELD2: process 1 still changes its leader"],
]);

judge(
  [detectors.strongCompleteness("EPFD1"), detectors.eventualStrongAccuracy("EPFD2", 15)],
  "an eventually perfect detector",
  [
    ["0<suspect:1 0<restore:1 2crash 0<suspect:2 1<suspect:2"],
    ["2crash 0<suspect:2 1<suspect:2 1<restore:2", "EPFD1: process 1 does not suspect process 2"],
    ["0<suspect:1 0<restore:1", "EPFD2: process 0 still suspects process 1"],
  ],
);

judge([generals.attackTogether, generals.everyGeneralDecides], "two generals", [
  ["2crash 0<stay 1<stay"],
  ["2crash 0<attack 1<stay", "TG1: general 1 attacks alone"],
  ["2crash 0<stay 1<attack", "TG1: general 2 attacks alone"],
  ["2crash 0<attack", "TG3: general 2 never decides"],
]);

judge(
  [clocks.clockCondition("LC1", isLess), clocks.totalOrderOfStamps<number>("LC2", (a, b) => a - b)],
  "Lamport clocks",
  [
    ["0<local:a;3 1<local:b;1 0<sent:1;m;4 1<deliver:0;m;5"],
    ["0<local:a;2 0<local:b;1", "LC1: the a at process 0 (2) happened before the b at process 0 (1)"],
    ["1<local:a;1 0<sent:1;m;3 1<deliver:0;m;2", 'LC1: the sending of "m" at process 0 (3) happened before'],
    ["0<local:a;1 1<local:b;1", "LC2: the a at process 0 (1) and the b at process 1 (1) have one stamp"],
  ],
);

judge([clocks.characterisesCausality("VC1", isBelow)], "vector clocks", [
  ["0<local:a;[1,0] 1<local:b;[0,1] 0<sent:1;m;[2,0] 1<deliver:0;m;[2,2]"],
  ["0<local:a;[1] 0<local:b;[1]", "VC1: the a at process 0 ([1]) happened before the b"],
  ["0<local:a;[1] 1<local:b;[2]", "VC1: the a at process 0 ([1]) and the b at process 1 ([2]) are concurrent"],
  ["0<local:a;[2] 1<local:b;[1]", "VC1: the b at process 1 ([1]) did not happen before the a"],
]);

judge([clocks.staysNearTimeOfDay("HLC2", 5)], "hybrid clocks", [
  ['0<local:a;{"time":0} 0+50<sent:1;m;{"time":66}'],
  ['0<local:a;{"time":7}', "HLC2: a stamp of process 0 is 7 ms ahead"],
  ['0+1<local:a;{"time":0}', "HLC2: a stamp of process 0 is -1 ms ahead"],
]);

judge(
  [clocks.elapsedIsNotNegative("MC1"), clocks.oneHolder("LEASE1"), clocks.externallyConsistent("EC1")],
  "uses of physical clocks",
  [
    ["0<elapsed:a;0 0<acquired 0<acquired 0<expired 1<acquired 1crash 2<acquired"],
    ["0!commit:a 1!commit:b 0<committed:a;5 1<committed:b;4 1!commit:c 1<committed:c;6"],
    ["0<elapsed:a;-1", "MC1: process 0 measures -1 ms for a"],
    ["0<acquired 2<expired 1<acquired", "LEASE1: process 0 and process 1 both"],
    ["0!commit:a 0<committed:a;5 1!commit:b 1<committed:b;5", "EC1: b started after a was committed"],
  ],
);

judge([clocks.offsetErrorWithin("NTP1", 0, 0.5, "", 20), clocks.clocksAgree("BK1")], "clock synchronisation", [
  ['0+50boot 1+20<estimate:{"offset":35,"delay":10}'],
  ['0+50boot 1+20<estimate:{"offset":24,"delay":10}', "NTP1: process 1 takes the server to be 24 ms ahead"],
  ['1<estimate:{"offset":25,"delay":10}'],
  ['1<estimate:{"offset":26,"delay":10}', "NTP1: process 1 takes the server to be 26 ms ahead"],
  ["0+50<adjust:-20;1 1+10<adjust:23;2"],
  ["0+50<adjust:-20;1 1+10<adjust:24;2", "BK1: the clocks of processes 0 and 1 differ by 4 ms"],
]);

judge(
  [
    discipline.slewedNeverGoesBack("NTPD1"),
    discipline.steppedWithin("NTPD2", 0, 1_000),
    discipline.panicCorrectsNothing("NTPD3"),
    discipline.panicIsIndicated("NTPD4", 0),
  ],
  "a disciplined clock",
  [
    ["1<time:9 1<time:9 1<stepped:-125;20;0;0 1<time:8 1-5<time:7"],
    ["1<time:9 1<stepped:-124;10;0;0 1<time:8", "NTPD1: the clock of process 1 goes back by 1 ms"],
    ["0+50boot 1<stepped:200;67;10;2000"],
    ["0+50boot 1<stepped:200;52;10;2000", "NTPD2: process 1 is off by 8.000 ms"],
    ["1+1010000boot 1<panicked 2<slewing:999999"],
    ["1<panicked 1<slewing:5", "NTPD3: process 1 corrects its clock by 5 ms"],
    ["1<slewing:-1000000", "NTPD3: process 1"],
    ["0+5boot 1+1010004boot 2-1009995boot", "NTPD4: process 2 never says"],
  ],
);

judge(generalsProperties(0), "Byzantine generals", [
  ["0!order:a 1<obey:a 2<obey:a"],
  ["0!order:a 0crash 1<obey:b 2<obey:b"],
  ["0!order:a 1<obey:a", "IC0: loyal lieutenant 2 obeys no order"],
  ["1<obey:a 2<obey:b", 'IC1: lieutenant 1 obeys "a" and lieutenant 2 obeys "b"'],
  ["0!order:a 1<obey:b 2<obey:b", 'IC2: the loyal commander ordered "a" and loyal lieutenant 1 obeys "b"'],
]);

// A process without a boot is a traitor.
judge(byzantine.byzantineReliableBroadcastProperties(), "Byzantine reliable broadcast", [
  [`0boot 0!broadcast:a ${atAll("deliver:0;a")} ${atAll("deliver:1;b")}`],
  ["0!broadcast:a 0<deliver:0;a 0crash"],
  [`0!broadcast:a ${atAll("deliver:0;b")}`, 'BRB1: process 0 never delivers "a"'],
  [`0!broadcast:a ${atAll("deliver:1;a")}`, 'BRB1: process 0 never delivers "a"'],
  [`${atAll("deliver:0;a")} 1<deliver:0;a`, 'BRB2: process 1 delivers "a" and "a" of process 0'],
  ["0boot 0!broadcast:a 0<deliver:0;b 0crash", 'BRB3: process 0 delivers "b" of correct process 0'],
  ["0<deliver:0;a 1<deliver:0;a 2<deliver:0;b", 'BRB4: process 0 delivers "a" and process 2 delivers "b"'],
  [`${atAll("deliver:1;a")} 0<deliver:2;a`, 'BRB5: process 0 delivers "a" of process 2, and correct process 1'],
]);

judge([weakValidity()], "weak Byzantine consensus", [
  ["0!propose:a 2crash 1<decide:b"],
  ["0!propose:a 0<decide:a 1<decide:b", 'WBC2: process 1 decides "b"'],
]);

judge([strongValidity()], "strong Byzantine consensus", [
  ["0!propose:a 1!propose:b 0<decide:b 1<decide:null"],
  ["0!propose:a 1!propose:a 0<decide:null", "BC2: process 0 decides null, although"],
  ["0!propose:a 1!propose:b 0<decide:c", 'BC2: process 0 decides "c", which'],
]);

judge([commonPrefix(), chainGrowth(2, 2)], "proof of work", [
  ["0!mine 2!mine 0<confirmed:1;a;7 1<confirmed:1;a;7 0<confirmed:2;b;8"],
  ["0<confirmed:1;a;7 1<confirmed:1;a;8", "POW1: at height 1"],
  ["0<confirmed:1;a;7 1<confirmed:1;b;7", "POW1: at height 1"],
  ["1!mine 1<confirmed:1;a;7", "POW2: process 1 never confirms height 2"],
]);

judge(views.groupMembershipProperties(), "group membership", [
  ["2crash 0<view:1;[0,1] 1<view:1;[0,1] 1crash 0<view:2;[0]"],
  ["2crash 1crash 0<view:0;[0]", "GM1: process 0 installs view 0"],
  ["2crash 1crash 0<view:1;[0] 0<view:2;[0]", "GM1: process 0 installs view 2"],
  ["2crash 1<view:1;[0,1] 1crash 0<view:1;[0]", "GM2: process 1 installs view 1"],
  ["2crash 0<view:1;[0,1]", "GM3: process 2 has crashed, but stays in the view of process 1"],
  ["0<view:1;[0,1]", "GM4: process 0 installs view 1"],
]);

judge([views.viewInclusion("VS5"), views.sameMessagesInView("VS6")], "view synchrony", [
  ["0<deliver:0;a 1<deliver:0;a 0<view:1;[0,1] 1<view:1;[0,1] 2<view:1;[0,1]"],
  ["0<deliver:0;a 1<view:1;[1] 1<deliver:0;a", 'VS5: process 1 delivers "a" of process 0 in view 1'],
  ["0<deliver:0;a 0<view:1;[0,1] 1<view:1;[0,1]", 'VS6: process 0 delivers "a"'],
  ["1<deliver:1;a 0<view:1;[0,1] 1<view:1;[0,1]", 'VS6: process 1 delivers "a"'],
]);

judge([swim.departedAreRemoved("SW2", 0, "alive"), swim.liveAreListed("SW3", 0, "alive")], "SWIM's lists", [
  ["0<suspect:1;0 0<alive:1;1 2<left:2;0 0<left:2;0 1<dead:2;0"],
  ["2crash 0<dead:2;0 1<suspect:2;0", "SW2: process 2 is gone, but stays in the list of process 1"],
  ["0<suspect:1;0", "SW3: process 1 is alive, but stays suspect in the list of process 0"],
]);

judge([swim.noResurrection("SW4"), timeToRefute("SW5", 20)], "SWIM's verdicts", [
  ["0<suspect:2;0 1boot 0<dead:2;0 1<dead:2;0 0<alive:2;1 1crash 1recover 1<alive:2;0"],
  ["0<left:2;1 0<alive:2;1", "SW4: outdated information brings process 2 back"],
  ["0<suspect:2;0 0<dead:2;0", "SW5: process 0 declares process 2 dead after 10 ms"],
  ["0<suspect:2;0 1boot 0<dead:2;1", "SW5: process 0 declares process 2 dead, without"],
]);

judge([convergence.strongConvergence(), convergence.eventualDelivery()], "strong eventual consistency", [
  [`${wroteX} ${atAll(`changed:y;${seen(1, 1)}`)} 2!update:z 2crash 2recover`],
  [`${wroteX} ${atAll(`changed:y;${seen(1)}`)}`, 'SEC1: having seen the same updates, process 0 shows "x"'],
  ["1!update:x", "SEC2: process 1 never shows the update"],
  [`${wroteX} 1<changed:x;${seen(1)}`, "SEC2: process 2 never sees update 1 of process 0"],
  ['1<changed:x;[{"upTo":0,"beyond":[2]}]', "SEC2: process 0 never sees update 2 of process 0"],
]);

judge([convergence.replicatedValue(convergence.replicatedRegister)], "replicated registers", [
  [`${wroteX} 1!update:y 1<changed:y;${seen(0, 1)} 1<changed:x;${seen(1, 1)}`],
  [`${wroteX} 0!update:y 0<changed:x;${seen(2)}`, 'CRDT1: process 0 shows "x", but the values'],
]);

judge([dataTypes.editsTakeEffect, dataTypes.stableOrder], "replicated sequences", [
  [`${insertedA} 0!update:{"kind":"remove","index":0} 0<changed:[];${seen(2)} 1<changed:["a"];${seen(1)}`],
  [`${insertedA} 0!${insert("b")} 0<changed:["a","b"];${seen(2)}`, "SEQ1: process 0"],
  [`${insertedA} 1<changed:[];${seen(1)}`, "SEQ1: process 1 shows [], but the edits"],
  [`${insertedA} 0!${insert("b")} 0<changed:["b","a"];${seen(2)} 1<changed:["a","b"];${seen(2)}`, "SEQ2:"],
]);

judge([repair.replicasConverge, repair.noRollback], "anti-entropy", [
  [`${atAll(stored("a", 1))} 2<${stored("b", 2)} 2crash`],
  [`${atAll(stored("a", 1))} 2<${stored("b", 2)}`, 'AE1: process 0 never gets "b"'],
  [`${atAll(stored("a", 1))} 2crash 2recover`, 'AE1: process 2 never gets "a"'],
  [`0<${stored("b", 2)} ${atAll(stored("a", 1))}`, 'AE2: process 0 goes back from "b"'],
]);

judge([repair.readValuesSpread([0, 1])], "read repair", [
  [`0<${stored("a", 1)} 1<${stored("a", 1)} 2<readReturn:a 0<${stored("b", 2)}`],
  [`0<${stored("a", 1)} 2<readReturn:a`, 'AE3: process 1 never gets "a"'],
]);

judge(
  [sharding.singleOwner({ groups: [[0, 1], [2]], owners: [0, 1] } as never), sharding.throughputAtLeast(100, 4)],
  "sharding",
  [
    ['0<serves:{"shards":[],"index":2} 1<serves:{"shards":[0],"index":1} 2<serves:{"shards":[0],"index":1}'],
    ['2<serves:{"shards":[1,0],"index":1}', "SHARD1: group 0 and group 1 both serve shard 0"],
    [`0<committed 1boot ${atAll("committed")}`],
    ["0<committed 0<committed 1boot 0<committed 0<committed", "SHARD3: the groups commit only 67 "],
  ],
);

judge(snapshotProperties(9), "snapshots", [
  [`0!snapshot 0<transfer:1;2;a ${cut(1, 3, 3)} 1<credited:a ${inTransit("a")}`],
  [`${cut(3, 3, 4)} ${inTransit()}`, "CL1: the snapshot shows 10 (balances 3 + 3 + 4, in transit 0)"],
  [`${cut(3, 3, 2)} ${inTransit()}`, "CL1: the snapshot shows 8"],
  [`${cut(3, 3)} 0<transfer:2;2;a 2<credited:a 2<recorded:3 ${inTransit()}`, 'CL2: the transfer "a"'],
  [`0<transfer:1;2;a ${cut(3, 3, 3)} ${inTransit()}`, 'CL3: the transfer "a" crosses'],
  [`0<transfer:1;2;a ${cut(1, 1, 3)} ${inTransit("a", "a")}`, 'CL3: the transfer "a" is recorded'],
  [`0!snapshot ${cut(3, 3, 3)} 0<inTransit:[]`, "CL4: process 1 waits forever"],
]);

judge(
  [transactions.isolation("strict-serializable"), transactions.transactionsEnd, transactions.abortsNeedConcurrency],
  "transactions",
  [
    [`0!transact:${appendA} 1!transact:${readNothing} 0<committed:${appendA} 1<committed:${readNothing}`],
    ["0!transact:[] 1!transact:[] 0<aborted 1<aborted 2!transact:[] 2crash"],
    [`0!transact:${appendA} 0<committed:${appendA} 1!transact:${readNothing} 1<committed:${readNothing}`, "TX1:"],
    ["0!transact:[] 1!transact:[] 0<aborted", "TX2: process 1 waits forever"],
    ["0!transact:[] 0<committed:[] 1!transact:[] 1<aborted", "TX3: the transaction of process 1 aborts"],
  ],
);
