import { type ReadonlySignal, useComputed, useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect, useLayoutEffect } from "preact/hooks";
import { LessonLinks } from "../course/lesson-links.tsx";
import type { Address } from "./address.ts";
import { Branches } from "./branches.tsx";
import { BreakList, BugPanel } from "./break-list.tsx";
import { Captions, PresentCaption } from "./captions.tsx";
import { Comparison } from "./comparison.tsx";
import { Button, counted, Messages, Panel, type StoreProps } from "./controls.tsx";
import { CutBar } from "./cut-bar.tsx";
import { DiagramView } from "./diagram-view.tsx";
import { EventOutline } from "./event-outline.tsx";
import { EventPanel } from "./event-panel.tsx";
import { Legend } from "./legend.tsx";
import { linkOf } from "./link.ts";
import { optionsOf } from "./link-options.ts";
import { NextSteps } from "./next-steps.tsx";
import { openAddress } from "./open-address.ts";
import { PlaybackBar } from "./playback-bar.tsx";
import { PropertyList } from "./property-list.tsx";
import { writeAddress } from "./run-history.ts";
import type { RunStore } from "./run-store.ts";
import { Settings } from "./settings.tsx";
import { Share } from "./share.tsx";
import { StateDrawing } from "./state-drawing.tsx";
import { StateTable } from "./state-table.tsx";
import { VerdictBanner } from "./verdict-banner.tsx";
import { ViewBar } from "./view-bar.tsx";

const aboutTraces =
  "A trace shows less than a run that is repeated here: no states, no linearization points, and it cannot be changed. A simulated run has a replay string, which opens it with those.";
const aboutPrograms =
  "These programs ran in Node, so the run cannot be changed here. Lines that begin with > are their output.";

/** Keeps the page's address in sync with the run that it shows, so that the run can be shared and reloaded. */
const useLink = (store: RunStore): ReadonlySignal<string> => {
  const link = useSignal(location.href);
  const { replay = "", request } = store.summary.value ?? {};
  // Wait until no task is in progress. During a task, the store's run and its branch may not match yet.
  const isSettled = request != null && store.tasks.value.length === 0;
  const branch = store.branch.value;
  const place = !isSettled ? "" : replay || (store.file.value === null ? request.scenario : "file");
  const options = optionsOf(store);
  useLayoutEffect(() => {
    let isCurrent = place !== "";
    void linkOf(place).then((hash) => {
      if (isCurrent) writeAddress(store, branch, `#${hash}${options}`);
      link.value = location.href;
    });
    return () => {
      isCurrent = false;
    };
  }, [store, branch, place, options, link]);
  return link;
};

const Header = ({ store }: StoreProps): JSX.Element => {
  const link = useLink(store);
  const card = store.card.value;
  const summary = store.summary.value;
  const title =
    card?.title ?? summary?.title ?? (store.error.value === "" ? "Open a run" : "This run cannot be opened");
  useEffect(() => {
    document.title = `${title} · quorate studio`;
  }, [title]);
  return (
    <header>
      <h1>{title}</h1>
      {summary !== null && <Share store={store} link={link.value} />}
      <p class="about">
        {summary?.origin === "trace" ? (summary.isOfPrograms ? aboutPrograms : aboutTraces) : card?.about}
        {card !== null && <LessonLinks scenario={card.id} />}
      </p>
    </header>
  );
};

const Details = ({ store }: StoreProps): JSX.Element => {
  const tab = useSignal("Events");
  const { origin, request, events, eventsToViolation, hash } = store.summary.value!;
  const facts = [
    origin === "seed" && `seed ${request!.seed}`,
    eventsToViolation !== undefined && `counterexample with ${counted(eventsToViolation, "event")}`,
    counted(store.view.entries.value.length, "row"),
    counted(events, "trace record"),
    hash !== "" && `hash ${hash}`,
  ];
  return (
    <section class="card details" aria-label="Details">
      <div class="bar">
        <div class="group">
          {["Events", "State"].map((name) => (
            <Button
              key={name}
              isPressed={tab.value === name}
              onClick={() => {
                tab.value = name;
              }}
            >
              {name}
            </Button>
          ))}
        </div>
        <small class="facts">{facts.filter(Boolean).join(" · ")}</small>
      </div>
      {tab.value === "Events" ? <EventOutline store={store} /> : <StateTable store={store} />}
    </section>
  );
};

const Workspace = ({ store }: StoreProps): JSX.Element => {
  const { view, selected, nearest } = store;
  const { origin } = store.summary.value!;
  const { layout, omitted } = view.scene.value!;
  const spoken = useComputed(() => (selected.value === null ? "" : `${selected.value.title}: ${selected.value.text}`));
  return (
    <div class="workspace">
      <section class="card figure" aria-label="Diagram">
        <ViewBar store={store} />
        <DiagramView
          store={store}
          canFork={origin === "seed"}
          label="Space-time diagram. Arrow keys select events; the list “Events” has them as text."
        />
        {origin === "story" && <PresentCaption store={store} />}
        {nearest.value !== null && <Comparison store={store} nearest={nearest.value} />}
        <div class="row key">
          <Legend scene={view.scene.value!} />
          <small>{origin === "seed" ? "Click an event, or drag an arrow head." : "Click an event."}</small>
        </div>
        {layout.isFolded && omitted !== "" && <small class="row key omitted">Not drawn: {omitted}.</small>}
        <CutBar view={view} />
        <PlaybackBar view={view} />
        <Branches store={store} />
        <p class="spoken" aria-live="polite">
          {spoken}
        </p>
      </section>
      <aside>
        {origin === "steps" && <NextSteps store={store} />}
        <StateDrawing store={store} />
        <EventPanel store={store} />
        {origin === "story" && <Captions store={store} />}
        <BugPanel store={store} />
        {origin !== "story" && <PropertyList store={store} />}
        <BreakList store={store} />
      </aside>
      <Details store={store} />
    </div>
  );
};

/** A run, and all that can be done with it. */
export const RunPage = ({ store, address }: StoreProps & { readonly address: Address }): JSX.Element => {
  const { offer } = store;
  const isBusy = useComputed(() => store.tasks.value.length > 0);
  useLayoutEffect(() => {
    void store.attempt(() => openAddress(store, address), "Opening");
  }, [address, store]);
  return (
    <main class="run" aria-busy={isBusy}>
      <Header store={store} />
      <Settings store={store} />
      <Messages store={store} />
      {offer.value !== null && (
        <Panel label="Run code from a file?">
          <p>
            This page needs the code in <code>{offer.value.file.path}</code>. It runs in a worker without network or
            storage, and is stopped if it loops. Whenever you save the file, it runs again without asking.
          </p>
          <Button class="primary" onClick={() => store.attempt(offer.value!.accept)}>
            Run {offer.value.file.path}
          </Button>
        </Panel>
      )}
      <VerdictBanner store={store} />
      {store.summary.value !== null && <Workspace store={store} />}
    </main>
  );
};
