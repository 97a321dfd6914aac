import { type Links, type Module, type NodeId, network, stack } from "../../../model/index.ts";
import { properties } from "../../../tools/checkers/index.ts";
import { type AnyScenario, scenario } from "../../../tools/simulator/index.ts";
import { timelyDelivery } from "../links/network/timing.properties.ts";
import { requireDelaysUpTo } from "../slow-network.setup.ts";

type Mistake = { readonly bug?: "no-back-pressure" };

/** Sends the newest frame when the previous one is acknowledged, and skips the frames in between. */
const liveStream = ({
  bug,
}: Mistake): Module<{
  provides: Links<string>;
  uses: { links: Links<string> };
  state: { newest: { to: NodeId; frame: string } | null; isIdle: boolean };
}> => ({
  name: "live stream",
  source: "stop-and-wait flow control",
  init: () => ({ newest: null, isIdle: true }),
  whenever(s, io) {
    const maySend = bug === "no-back-pressure" ? true : s.isIdle;
    if (s.newest === null || !maySend) return;
    io.links.send(s.newest.to, s.newest.frame);
    s.newest = null;
    s.isIdle = false;
  },
  upon: {
    request: {
      send(s, _io, to, frame) {
        s.newest = { to, frame };
      },
    },
    links: {
      deliver(s, io, from, message) {
        if (message === "ack") {
          s.isIdle = true;
          return;
        }
        io.links.send(from, "ack");
        io.up.deliver(from, message);
      },
    },
  },
});

export const infiniteBandwidthScenario: AnyScenario = scenario({
  id: "fallacies/bandwidth",
  title: "Fallacy 3: bandwidth is infinite",
  about:
    "A camera takes a frame every 20 ms, but its link needs about 90 ms for one. So it skips frames, and the picture stays current. If it sends every frame, they queue up, and each arrives later than the one before.",
  model: { network: "reliable", nodes: "crash-stop", timing: "synchronous" },
  parameters: {},
  setup: (_values, _model, mistake: Mistake, settings) => {
    requireDelaysUpTo(30, settings, "the time within which a frame must arrive assumes this bound");
    return {
      processes: ["camera", "viewer"].map((name) => ({
        name,
        stack: stack(liveStream(mistake), { links: network() }),
      })),
      workload: () => [
        { node: 0, calls: [1, 2, 3, 4, 5].map((at) => ({ request: "send", args: [1, `frame ${at}`], afterMs: 20 })) },
      ],
      properties: properties({ ...timelyDelivery("FRESH", 270), name: "Freshness" }),
      dials: { bandwidth: 0.1 },
      f: 0,
    };
  },
  counterexamples: [
    {
      name: "no-back-pressure",
      change: "the camera sends every frame at once",
      rules: { bug: "no-back-pressure" },
      violates: "FRESH",
    },
  ],
});
