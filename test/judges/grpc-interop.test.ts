import { expect, it } from "vitest";
import { startTestService } from "./grpc-interop/test-service.ts";
import { grpcInteropClient } from "./programs.ts";
import { run } from "./run.ts";

// The client's other cases need Google's credentials, load balancing, or metadata in responses, which etcd's API lacks.
it.each([
  "empty_unary",
  "large_unary",
  "client_streaming",
  "server_streaming",
  "ping_pong",
  "empty_stream",
  "timeout_on_sleeping_server",
  "cancel_after_begin",
  "cancel_after_first_response",
  "status_code_and_message",
  "special_status_message",
  "unimplemented_method",
  "unimplemented_service",
  "rpc_soak",
  "channel_soak",
])("passes gRPC's interop case %s, and keeps no call", async (name) => {
  const program = await grpcInteropClient();
  using service = await startTestService();
  const target = ["--server_host=127.0.0.1", `--server_port=${service.port}`];
  const patience = ["--soak_per_iteration_max_acceptable_latency_ms=60000", "--soak_overall_timeout_seconds=600"];
  const { code, output } = await run(program, [...target, ...patience, `--test_case=${name}`]);
  expect(code, output).toBe(0);
  await expect.poll(() => service.dispatcher.isIdle).toBe(true);
  expect(service.errors).toEqual([]);
});
