import { transactionsMutants, transactionsScenarios } from "../../textbook/transactions/scenarios.ts";
import type { Topic } from "../topic.ts";

export const transactionsTopic: Topic = {
  scenarios: transactionsScenarios,
  mutants: transactionsMutants,
};
