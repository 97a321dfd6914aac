/** Ports from `min` to `max`, inclusive. */
export interface PortRange {
  readonly min: number;
  readonly max: number;
}

/** Below the default ephemeral ports of Linux, macOS and Windows. */
const usual: PortRange = { min: 15_000, max: 32_000 };
const unprivileged: PortRange = { min: 1_024, max: 65_535 };
const rangeSizeMin = 1_000;

/**
 * The ports for local replicas, given Linux's `ip_local_port_range`. They avoid the ephemeral ports if there is room:
 * an outgoing connection could occupy the port of a replica before it starts, or while it restarts.
 */
export const portRangeBeside = (ephemeral: string | undefined): PortRange => {
  if (ephemeral === undefined) return usual;
  const [first = Number.NaN, last = Number.NaN] = ephemeral.trim().split(/\s+/).map(Number);
  const candidates = [
    { min: usual.min, max: Math.min(usual.max, first - 1) },
    { min: last + 1, max: unprivileged.max },
    { min: unprivileged.min, max: first - 1 },
  ];
  return candidates.find(({ min, max }) => max - min >= rangeSizeMin) ?? usual;
};
