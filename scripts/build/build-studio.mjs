// A child process of `npm start`. It builds the studio with the CPU time that the cluster leaves.
import { constants, setPriority } from "node:os";
import { ensureParts, studioParts } from "./make.mjs";

setPriority(constants.priority.PRIORITY_LOW);
ensureParts(studioParts);
