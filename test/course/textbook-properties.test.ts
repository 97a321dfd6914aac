// A known bug shows one way to violate a property. These runs show the others, and the correct runs that come closest.
import { describe } from "vitest";
import * as commit from "../../src/course/textbook/commit/properties.ts";
import { commandLogProperties } from "../../src/course/textbook/consensus/log/properties.ts";
import { consensusProperties, regularConsensusProperties } from "../../src/course/textbook/consensus/properties.ts";
import * as detectors from "../../src/course/textbook/detectors/properties.ts";
import * as election from "../../src/course/textbook/election/properties.ts";
import * as generals from "../../src/course/textbook/generals/properties.ts";
import * as links from "../../src/course/textbook/links/properties.ts";
import * as mutex from "../../src/course/textbook/mutex/properties.ts";
import * as registers from "../../src/course/textbook/registers/properties.ts";
import * as rpc from "../../src/course/textbook/rpc/properties.ts";
import type { AnyProperty } from "../../src/tools/checkers/index.ts";
import { testRuns, type WrittenRuns } from "../support/written-run.ts";

const model = { network: "fair-loss", nodes: "crash-recovery", timing: "asynchronous" } as const;
const atAll = (indication: string): string => [0, 1, 2].map((node) => `${node}<${indication}`).join(" ");
const yes = "1!vote:7;yes 2!vote:7;yes";
const wroteA = "0!write:a 0<writeReturn";

const tables: readonly (readonly [string, readonly AnyProperty[], WrittenRuns])[] = [
  [
    "non-blocking commit",
    commit.nonBlockingCommitProperties([1, 2]),
    [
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
    ],
  ],
  [
    "blocking commit",
    [commit.commitTermination("T")],
    [[`${yes} 0crash`], ["0!commit:7", "T: process 0 never decides"]],
  ],
  [
    "uniform consensus",
    consensusProperties(),
    [
      ["0!propose:a 0crash 0recover"],
      ["0!propose:a 1<decide:a", "C1: process 0 proposed"],
      ["0!propose:a 0<decide:b", 'C2: process 0 decides "b"'],
      ["0!propose:a 0<decide:a 0<decide:a", "C3: process 0"],
      ["0!propose:a 1!propose:b 0<decide:a 0crash 1<decide:b", "C4: process 0"],
    ],
  ],
  [
    "regular consensus",
    regularConsensusProperties(),
    [
      ["0!propose:a 1!propose:b"],
      ["0!propose:a 1!propose:b 0<decide:a 0crash 1<decide:b 2<decide:b"],
      ["0!propose:a 1!propose:b 2crash 0<decide:a", "C1: process 1 proposed"],
      ["0!propose:a 1!propose:b 0<decide:a 1<decide:a 2<decide:b", 'C4: process 0 decides "a" and process 2'],
    ],
  ],
  [
    "a replicated log",
    commandLogProperties(model),
    [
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
    ],
  ],
  [
    "FIFO perfect links",
    [links.reliableDelivery("PL1"), links.noDuplication("PL2"), links.noCreation("PL3"), links.fifoDelivery("PL4")],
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
  ],
  [
    "fair-loss links",
    [links.fairLoss("FLL1", 2), links.finiteDuplication("FLL2", 2)],
    [
      ["0!send:1;a"],
      ["0!send:1;a 1<deliver:0;a 1<deliver:0;a"],
      ["0!send:1;a 0!send:1;a", "FLL1: process 0 sends"],
      ["0!send:1;a 1<deliver:0;a 1<deliver:0;a 1<deliver:0;a", "FLL2:"],
    ],
  ],
  [
    "stubborn links",
    [links.stubbornDelivery("SL1", 2)],
    [["0!send:1;a 1<deliver:0;a 1<deliver:0;a"], ["0!send:1;a 1<deliver:0;a", "SL1: process 1"]],
  ],
  [
    "logged links",
    [links.survivesRecovery("L")],
    [
      ["1<deliver:0;a 1crash 1recover 1<deliver:0;a 1<deliver:0;b"],
      ["1<deliver:0;a 1crash 1recover 1crash 1recover 1<deliver:0;b", 'L: process 1 recovers and delivers "b"'],
    ],
  ],
  [
    "remote calls",
    [
      rpc.executedAtMostOnce("ONCE"),
      rpc.answeredWasExecuted("RAN"),
      rpc.executedAtLeastOnce("ENDS"),
      rpc.acknowledgedSurvives("KEPT"),
    ],
    [
      ["1!like:5 2!like:5 0<executed:1;5;like 0<executed:2;5;like 1<liked:5 2<liked:5"],
      ["1!like:5 0<executed:1;5;like 1<liked:5 0crash 0recover 0<executed:1;5;like 0<restored"],
      [
        "0<executed:1;5;like 0<executed:1;5;like",
        "ONCE: the server has the effect of call 5 (like) of process 1 twice",
      ],
      ["1!like:5 0<executed:2;5;like 1<liked:5", "RAN: call 5 (liked) of process 1"],
      ["1!like:5 0<executed:1;5;like 1<failed:5", "ENDS: call 5 (like) of process 1 is never answered"],
      ["1!like:5 0<executed:1;5;like 1<liked:5 0crash 0recover 0<restored", "KEPT: call 5 (like) of process 1"],
    ],
  ],
  // Events are 10 ms apart.
  [
    "calls with a deadline",
    [rpc.everyCallEnds("ENDS"), rpc.notExecutedLate("LATE", 15, 5)],
    [
      ["1!like:5 1<failed:5 0<executed:1;5;like"],
      [
        "1!like:5 1<failed:5 2crash 0<executed:1;5;like",
        "LATE: the server executes call 5 (like) of process 1 15 ms after",
      ],
      ["1!like:5 0<executed:1;5;like", "ENDS: call 5"],
    ],
  ],
  [
    "an atomic register",
    [registers.regularValidity("V"), registers.noInversion("ORDER")],
    [
      [`${wroteA} 0!write:b 1!read 2!read 1<readReturn:b 2<readReturn:a`],
      [`${wroteA} 1!read 0!write:b 0<writeReturn 1<readReturn:a`],
      [
        `${wroteA} 0!write:b 0<writeReturn 1!read 1<readReturn:a`,
        'V: process 1 reads "a", but the last value written before was "b"',
      ],
      [`${wroteA} 0!write:b 1!read 1<readReturn:null`, "V: process 1 reads null"],
      [`${wroteA} 0!write:b 1!read 1<readReturn:b 2!read 2<readReturn:a`, 'ORDER: process 2 reads "a"'],
    ],
  ],
  [
    "a safe register",
    [registers.safeValidity("V")],
    [[`${wroteA} 0!write:b 1!read 1<readReturn:x`], [`${wroteA} 1!read 1<readReturn:x`, 'V: process 1 reads "x"']],
  ],
  [
    "mutual exclusion",
    [mutex.mutualExclusion("ME1"), mutex.noStarvation("ME2")],
    [
      ["0!acquire 1!acquire 0<enter 0!release 1<enter 1crash 2<enter"],
      ["0<enter 2!release 1<enter", "ME1: process 1 enters the critical section while process 0"],
      ["0!acquire 1!acquire 0<enter", "ME2: process 1 waits forever"],
    ],
  ],
  [
    "leader election",
    [election.eventualDetection("LE1"), election.leaderAccuracy("LE2")],
    [
      [`${atAll("leader:2")} 2crash 0<leader:1 1<leader:1`],
      [`${atAll("leader:2")} 2crash 0<leader:0`, "LE1: process 1 has no correct process"],
      [`${atAll("leader:2")} 0<leader:1`, "LE2: process 0 elects process 1 while process 2"],
      ["0<leader:2 2<leader:2 1<leader:1", "LE2: process 1 elects process 1 while process 2"],
    ],
  ],
  [
    "an eventual leader",
    [election.eventualAccuracy("ELD1"), election.eventualAgreement("ELD2", 15)],
    [
      [`0<trust:0 ${atAll("trust:2")}`],
      ["0<trust:2 1<trust:2 2crash", "ELD1: process 0 trusts process 2, which is not correct"],
      ["0<trust:2 1<trust:1 2<trust:2", "ELD2: process 0 trusts process 2, process 1 trusts process 1"],
      [`${atAll("trust:2")} ${atAll("trust:1")}`, "ELD2: process 1 still changes its leader"],
    ],
  ],
  [
    "an eventually perfect detector",
    [detectors.strongCompleteness("EPFD1"), detectors.eventualStrongAccuracy("EPFD2", 15)],
    [
      ["0<suspect:1 0<restore:1 2crash 0<suspect:2 1<suspect:2"],
      ["2crash 0<suspect:2 1<suspect:2 1<restore:2", "EPFD1: process 1 does not suspect process 2"],
      ["0<suspect:1 0<restore:1", "EPFD2: process 0 still suspects process 1"],
    ],
  ],
  [
    "two generals",
    [generals.attackTogether, generals.everyGeneralDecides],
    [
      ["2crash 0<stay 1<stay"],
      ["2crash 0<attack 1<stay", "TG1: general 1 attacks alone"],
      ["2crash 0<stay 1<attack", "TG1: general 2 attacks alone"],
      ["2crash 0<attack", "TG3: general 2 never decides"],
    ],
  ],
];

describe.each(tables)("the properties of %s", (_name, properties, runs) => testRuns(runs, properties, model));
