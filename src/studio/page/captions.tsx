import type { JSX } from "preact";
import { Button, Choice, Panel, type StoreProps } from "./controls.tsx";

const WalkButtons = ({ store }: StoreProps): JSX.Element => {
  const part = store.view.part.value;
  const { captions } = store.view.scene.value!;
  return (
    <div class="row">
      <Button class="primary" onClick={() => store.showPart(part + 1)}>
        {part < 0 ? "Walk through it" : part < captions.length - 1 ? "Next" : "Finish"}
      </Button>
      {part > 0 && <Button onClick={() => store.showPart(part - 1)}>Back</Button>}
    </div>
  );
};

/**
 * The present caption, directly below the diagram. It is shown only in narrow windows, where the list of captions is
 * out of sight.
 */
export const PresentCaption = ({ store }: StoreProps): JSX.Element => {
  const part = store.view.part.value;
  const { captions } = store.view.scene.value!;
  return (
    <div class="bar walk-bar">
      <WalkButtons store={store} />
      <small>{part < 0 ? `${captions.length} parts` : `Part ${part + 1} of ${captions.length}`}</small>
      <p class="walk-text" aria-live="polite">
        {captions[part]?.text ?? store.summary.value!.title}
      </p>
    </div>
  );
};

/** The captions of a story, part by part. */
export const Captions = ({ store }: StoreProps): JSX.Element => {
  const { captions } = store.view.scene.value!;
  const { title } = store.summary.value!;
  const stories = store.card.value?.stories ?? [];
  return (
    <Panel label={title}>
      <div class="walk-buttons">
        <WalkButtons store={store} />
      </div>
      <ol class="captions">
        {captions.map(({ text }, at) => (
          <li key={text}>
            <Button isPressed={at === store.view.part.value} onClick={() => store.showPart(at)}>
              {text}
            </Button>
          </li>
        ))}
      </ol>
      {stories.length > 1 && (
        <Choice label="Example" value={title} options={stories} onChange={(one) => store.tell(stories.indexOf(one))} />
      )}
    </Panel>
  );
};
