import type { ComponentType, JSX } from "preact";
import { useLayoutEffect, useState } from "preact/hooks";

/** A page whose code is imported when it is first opened, so that the front page doesn't have to load it. */
export const lazyPage = <Props extends object>(load: () => Promise<ComponentType<Props>>): ComponentType<Props> => {
  let Loaded: ComponentType<Props> | undefined;
  return (props: Props): JSX.Element => {
    const [hasFailed, setHasFailed] = useState<boolean | undefined>();
    useLayoutEffect(() => {
      if (Loaded === undefined)
        load().then(
          (page) => {
            Loaded = page;
            setHasFailed(false);
          },
          () => setHasFailed(true),
        );
    }, []);
    if (hasFailed === true)
      throw new Error("Its code could not be loaded. Check your connection, and reload the page.");
    return Loaded === undefined ? <main aria-busy="true" /> : <Loaded {...props} />;
  };
};
