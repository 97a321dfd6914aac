import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { CertificateMonitor } from "./certificate-monitor.ts";

beforeEach(() => void vi.useFakeTimers({ now: 0 }));
afterEach(() => void vi.useRealTimers());

const dayMs = 86_400_000;

const monitoring = (expiresAtMs: number) => {
  const kinds: string[] = [];
  const server = { expiresAtMs: () => expiresAtMs, reload: vi.fn(async () => undefined) };
  const monitor = new CertificateMonitor(
    server,
    () => "renew it",
    ({ kind }) => kinds.push(kind),
  );
  return { kinds, server, monitor };
};

it("a listener warns once a day of a certificate that expires within 30 days", () => {
  const { kinds, monitor } = monitoring(31.5 * dayMs);
  monitor.start();
  vi.advanceTimersByTime(1.9 * dayMs);
  expect(kinds).toEqual([]);
  vi.advanceTimersByTime(1.1 * dayMs);
  expect(kinds).toEqual(["certificate expires", "certificate expires"]);
});

it("the etcd listener reads its files every 5 seconds, and reports those that it refuses", async () => {
  const { kinds, server, monitor } = monitoring(dayMs);
  server.reload.mockRejectedValueOnce(new Error("half a key"));
  monitor.poll();
  await vi.advanceTimersByTimeAsync(50_000);
  expect([server.reload.mock.calls.length, kinds]).toEqual([10, ["certificates refused"]]);
});
