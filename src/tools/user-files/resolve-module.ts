import { dirname, isAbsolute } from "node:path";
import type { ImportKind, Plugin } from "esbuild";
import { withEsbuild } from "./esbuild-service.ts";

/** The file that an import names by the rules of TypeScript: other extensions, folders, `paths` of tsconfig.json. */
export const resolveAsTypeScript = async (
  specifier: string,
  importer: string,
  kind: ImportKind,
): Promise<string | undefined> => {
  let path = "";
  const probe: Plugin = {
    name: "probe",
    setup: ({ onStart, resolve }) =>
      onStart(async () => {
        ({ path } = await resolve(specifier, { kind, importer, resolveDir: dirname(importer) }));
      }),
  };
  await withEsbuild(({ build }) =>
    build({
      bundle: true,
      write: false,
      platform: "node",
      conditions: ["module-sync"],
      logLevel: "silent",
      plugins: [probe],
    }),
  );
  return isAbsolute(path) ? path : undefined;
};
