import { plainRequest, type RunRequest } from "../engine/run-request.ts";
import type { Address } from "./address.ts";
import { replayOf } from "./link.ts";
import { applyOptions, exampleIn, withTaken } from "./link-options.ts";
import { openFile } from "./open-file.ts";
import { searchFurther, violatesText } from "./rerun-file.ts";
import type { RunStore } from "./run-store.ts";
import { served } from "./served.ts";

const servedTrace = async (): Promise<File> => {
  const response = await served("trace", "No trace is open. Choose one with “Open trace”, or drop it on this page.");
  return new File([await response.blob()], decodeURIComponent(response.headers.get("File-Name") ?? "trace"));
};

const showRun = async (
  store: RunStore,
  id: string,
  options: URLSearchParams,
  request?: RunRequest,
  notice = "",
): Promise<void> => {
  store.card.value = await store.simulator.ask("describe", { id });
  if (request !== undefined) await store.start({ ...withTaken(request, options), scenario: id }, "from the link");
  else if (store.card.value.stories.length > 0) await store.tell(exampleIn(store, options));
  else await store.start(plainRequest(id), "seed 1");
  const isRepaired =
    request?.violates !== undefined && store.summary.value !== null && store.violation.value === undefined;
  const property = request?.violates ?? "";
  const verdict = store.summary.value?.verdicts.find((one) => one.property === property) ?? { property };
  store.notice.value = isRepaired ? `${notice} It no longer ${violatesText(verdict)}.`.trim() : notice;
};

const show: typeof showRun = async (store, id, options, request, notice) => {
  await showRun(store, id, options, request, notice);
  await applyOptions(store, options);
};

const showFile = (store: RunStore, options: URLSearchParams, request?: RunRequest, notice?: string): Promise<void> =>
  openFile(store, async ({ id, path, exercise }) => {
    const isChanged = request?.scenario.startsWith("file:") === true && request.scenario !== id;
    const changed = `${path} has changed since this run. This is the same seed on the new code.`;
    await show(store, id, options, request, isChanged ? changed : notice);
    if (exercise !== undefined && request === undefined && store.summary.value !== null) await searchFurther(store);
  });

/** Shows the run of an address. If that needs consent to run a file, it runs nothing and sets the store's offer. */
export const openAddress = async (store: RunStore, address: Address): Promise<void> => {
  const text = address.kind === "scenario" ? address.id : address.kind === "run" ? address.link : address.kind;
  const [place = "", query] = text.split("?");
  const options = new URLSearchParams(query);
  if (place === "file") return showFile(store, options);
  if (address.kind === "scenario") await show(store, place, options);
  if (address.kind === "trace") {
    const file = address.file ?? (await servedTrace());
    store.present(await store.simulator.ask("read", { file, name: file.name }));
  }
  if (address.kind !== "run") return;
  const { request, isOfLab, isOtherCode } = await store.simulator.ask("open", { replay: await replayOf(place) });
  const notice = isOtherCode ? "This link was made by another version of quorate, so the run may differ." : "";
  if (!isOfLab) return showFile(store, options, request, notice);
  await show(store, request.scenario, options, request, notice);
};
