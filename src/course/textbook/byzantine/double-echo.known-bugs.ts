import type { Mutant } from "../../../tools/simulator/index.ts";
import type { DoubleEchoRules } from "./double-echo-broadcast.ts";

/** Every quorum is 2f. */
export const quorumsTooSmall: Partial<DoubleEchoRules> = {
  isReady: (echoes, readies, _n, f) => echoes >= 2 * f || readies > f,
  delivers: (_echoes, readies, _n, f) => readies >= 2 * f,
};

/** Deliver after echoes alone. */
export const echoesOnly: Partial<DoubleEchoRules> = { delivers: (echoes, _readies, n, f) => 2 * echoes > n + f };

const mutant = (
  id: string,
  change: string,
  rules: Partial<DoubleEchoRules>,
  ...violates: readonly string[]
): Mutant => ({
  id: `bft/${id}`,
  scenario: "byzantine/reliable-broadcast",
  change,
  rules,
  violates,
});

/** Known bugs of Byzantine reliable broadcast. */
export const doubleEchoMutants: readonly Mutant[] = [
  mutant(
    "B3",
    "Quorums count messages instead of senders (seen in BFT-SMaRt).",
    { counts: () => true },
    "BRB4",
    "BRB5",
    "BRB3",
  ),
  mutant("quorum-2f", "Quorums have 2f members instead of 2f + 1.", quorumsTooSmall, "BRB4"),
  mutant("echo-only", "Processes deliver after enough echoes, without the ready round.", echoesOnly, "BRB5"),
];
