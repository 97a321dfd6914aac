import "bullmq";
import "graphile-worker";
import "pg-boss";
import { system } from "quorate/programs";

export const idle = system({ hosts: {}, faults: {}, test: (sim) => sim.call("nothing", () => 1) });
