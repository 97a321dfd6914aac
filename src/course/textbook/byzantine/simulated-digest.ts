import { hashPlain53, toHex53 } from "../../../model/index.ts";

/** Stands for a cryptographic hash. Simulated liars do not search for collisions. */
export const simulatedDigest = (value: unknown): string => toHex53(hashPlain53(value));
