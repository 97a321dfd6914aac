import type { Mutant } from "../../../tools/simulator/index.ts";
import type { SignedMessagesRules } from "./signed-messages.ts";

const unchecked: Partial<SignedMessagesRules> = { believes: () => true };

/** Known bugs of the generals with signatures. */
export const signedMessagesMutants: readonly Mutant[] = [
  {
    id: "bft/skip-signature-check",
    scenario: "byzantine/signed-messages",
    change: "Signatures are not checked: a lieutenant forges an order of the commander.",
    rules: unchecked,
    violates: ["IC2"],
  },
];
