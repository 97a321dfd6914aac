import { everyKey, treeVisit } from "../../../service/store/backend/tree-reads.ts";
import type { KeyValueState } from "../../../service/store/kv/key-value-state.ts";
import { allLeases, expiryOf } from "../../../service/store/leases/leases.ts";
import type { Cell, Snapshot, StateView } from "../../../tools/simulator/index.ts";
import { idText, stringText } from "../../../tools/trace/view/scalar-text.ts";
import { processLists, processTable } from "../raft/scenarios/raft.views.ts";
import { dataOf, serviceViews } from "../replication/service.views.ts";
import { storeLabels } from "./labels.ts";

const keysShownMax = 12;
const keyWidth = 24;

/** The values are in files, which views can't read. The log shows them. */
const keysOf = ({ root }: KeyValueState): readonly Cell[] => {
  const cells: Cell[] = [];
  treeVisit(root, everyKey, (key, { version }) => {
    return cells.push({ text: stringText(key, keyWidth), detail: `version ${version}` }) < keysShownMax;
  });
  return cells;
};

const leasesOf = ({ coordination }: KeyValueState): readonly Cell[] =>
  coordination === null
    ? []
    : allLeases(coordination.leases).map((lease) => ({
        text: idText(lease),
        detail: `until time ${expiryOf(coordination.leases, lease)}`,
      }));

const machineViews = (snapshot: Snapshot): readonly StateView[] => {
  const ofStores =
    <Item>(itemsOf: (store: KeyValueState) => readonly Item[]) =>
    (node: number): readonly Item[] | undefined => {
      const store = dataOf<KeyValueState>(snapshot, node)?.data;
      return store && itemsOf(store);
    };
  const numbers = ofStores(({ revision, history }) => [revision, history?.oldest ?? "–"]);
  return [
    ...processTable(snapshot, "The store", ["revision", "history from"], numbers),
    ...processLists(snapshot, "Keys", ofStores(keysOf)),
    ...processLists(snapshot, "Leases (by the time in the log)", ofStores(leasesOf)),
  ];
};

/** The views of the replicated key-value store. */
export const storeViews: (snapshot: Snapshot) => readonly StateView[] = serviceViews(storeLabels, machineViews);
