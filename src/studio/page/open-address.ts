import { thrownId } from "../../check/properties/thrown-id.ts";
import { titleOf } from "../engine/property-title.ts";
import { plainRequest, type RunRequest } from "../engine/run-request.ts";
import type { ScenarioFile } from "../engine/user-scenario.ts";
import type { Address } from "./address.ts";
import { replayOf } from "./link.ts";
import { applyOptions, exampleIn, withTaken } from "./link-options.ts";
import type { RunStore } from "./run-store.ts";

/** A file whose code waits for the user's consent. */
export interface Offer {
  readonly file: ScenarioFile;
  readonly accept: () => Promise<void>;
}

/** What `quorate studio FILE` serves under a name. A static server has none, or answers with its index page. */
const served = async (name: string, otherwise: string): Promise<Response> => {
  const response = await fetch(name).catch(() => undefined);
  if (response?.status === 422) throw new Error(await response.text());
  if (response?.ok !== true || response.headers.get("Content-Type")?.includes("html")) throw new Error(otherwise);
  return response;
};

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
  const title = titleOf(store.summary.value?.verdicts.find((one) => one.property === property) ?? { property });
  store.notice.value = isRepaired
    ? `${notice} It no longer ${property === thrownId ? "throws" : `violates ${title}`}.`.trim()
    : notice;
};

const show: typeof showRun = async (store, id, options, request, notice) => {
  await showRun(store, id, options, request, notice);
  await applyOptions(store, options);
};

const offerFile = async (
  store: RunStore,
  options: URLSearchParams,
  request?: RunRequest,
  notice?: string,
): Promise<Offer | null> => {
  const otherwise = "This run needs a scenario file. Start the studio with it: npx quorate studio FILE.ts";
  const file = (await (await served("file", otherwise)).json()) as ScenarioFile;
  const isChanged = request?.scenario.startsWith("file:") === true && request.scenario !== file.id;
  const accept = async (): Promise<void> => {
    // The consent belongs to this entry of the history: it survives a reload, and no link can bring it along.
    history.replaceState({ accepted: file.path }, "");
    await store.simulator.ask("load", { file });
    store.file.value = file;
    await show(
      store,
      file.id,
      options,
      request,
      isChanged ? `${file.path} has changed since this run. This is the same seed on the new code.` : notice,
    );
  };
  if (history.state?.accepted !== file.path) return { file, accept };
  await accept();
  return null;
};

/** Shows the run of an address. If that needs consent to run a file, it runs nothing and returns an offer. */
export const openAddress = async (store: RunStore, address: Address): Promise<Offer | null> => {
  const text = address.kind === "scenario" ? address.id : address.kind === "run" ? address.link : address.kind;
  const [place = "", query] = text.split("?");
  const options = new URLSearchParams(query);
  if (place === "file") return offerFile(store, options);
  if (address.kind === "scenario") await show(store, place, options);
  if (address.kind === "trace") {
    const file = address.file ?? (await servedTrace());
    store.present(await store.simulator.ask("read", { file, name: file.name }));
  }
  if (address.kind !== "run") return null;
  const { request, isOfLab, isOtherCode } = await store.simulator.ask("open", { replay: await replayOf(place) });
  const notice = isOtherCode ? "This link was made by another version of quorate, so the run may differ." : "";
  if (!isOfLab) return offerFile(store, options, request, notice);
  await show(store, request.scenario, options, request, notice);
  return null;
};
