import { checkFields, optional, wholeNumber } from "../../model/arguments/check-argument.ts";
import { type KnownOptions, warnOfUnknownOptions } from "../../model/arguments/unknown-options.ts";
import { connect, KeyValueClient, type ServiceConnection } from "../../service/client/index.ts";
import type { ReplicatedService, StateMachine } from "../../service/replication/index.ts";
import { keyValueMachine } from "../../service/store/index.ts";
import { servedOf, TestCluster, type TestClusterOptions, type TestedService } from "./test-cluster.ts";

const fields = {
  replicas: optional(wholeNumber(1, 9)),
  electionTimeoutMs: optional(wholeNumber(100, 3_000)),
  snapshotEvery: optional(wholeNumber(1)),
};

const known: KnownOptions<TestClusterOptions> = { replicas: true, electionTimeoutMs: true, snapshotEvery: true };

const isService = (value: unknown): value is TestedService =>
  typeof value === "object" && value !== null && (("machine" in value && "options" in value) || "apply" in value);

/**
 * Starts replicas of a custom state machine in this process. Clients have the types of the state machine.
 *
 * @throws ArgumentError.
 */
export function testCluster<State, Command, Answer, Query = never, Result = never>(
  service:
    | Pick<ReplicatedService<State, Command, Answer, Query, Result>, "machine" | "options">
    | StateMachine<State, Command, Answer, Query, Result>,
  options?: TestClusterOptions,
): Promise<TestCluster<ServiceConnection<Command, Answer, Query, Result>>>;
/**
 * Starts replicas of the key-value store in this process, and waits for a leader. They run the production code on
 * sockets of 127.0.0.1, without certificates, with disks in memory.
 *
 * @throws ArgumentError.
 */
export function testCluster(options?: TestClusterOptions): Promise<TestCluster<KeyValueClient>>;
/** Starts a test cluster of either kind. */
export async function testCluster(
  first: TestedService | TestClusterOptions = {},
  second: TestClusterOptions = {},
): Promise<unknown> {
  const example = "testCluster({ replicas: 5 }) or testCluster(machine, { replicas: 5 })";
  const given = isService(first) ? second : first;
  checkFields("testCluster", given, fields, example);
  warnOfUnknownOptions("testCluster", given, known);
  if (!isService(first)) return await TestCluster.start(servedOf(keyValueMachine()), KeyValueClient.open, first);
  const service = servedOf(first);
  return await TestCluster.start(service, (options) => connect(service, options), second);
}
