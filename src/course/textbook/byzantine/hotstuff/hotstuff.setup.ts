import { type Bound, type Links, network, stack } from "../../../../model/index.ts";
import type { CommandLog } from "../../consensus/log/command-log.ts";
import { hotStuff } from "./hotstuff.ts";
import type { HotStuffMessage } from "./hotstuff-types.ts";
import { pacemaker } from "./pacemaker.ts";

/** HotStuff with its pacemaker. `rules` may name a known bug of either. */
export const hotStuffLog = <Command>(
  rules: object = {},
  links: Bound<Links<HotStuffMessage<Command>>> = network("blocks"),
): Bound<CommandLog<Command>> =>
  stack(hotStuff<Command>(rules), { links, pacemaker: stack(pacemaker(rules), { links: network("views") }) });
