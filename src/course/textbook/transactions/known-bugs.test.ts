import { mutantsAreFound } from "../../../../test/conformance/mutants.ts";
import { transactionsMutants, transactionsScenarios } from "./scenarios.ts";

mutantsAreFound(transactionsMutants, transactionsScenarios);
