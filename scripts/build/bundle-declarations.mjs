// Bundles the declarations that the compiler wrote to .cache/types/ into dist/.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { rolldown } from "rolldown";
import { dts } from "rolldown-plugin-dts";
import { externalPackages } from "./bundled-packages.mjs";
import { root, typedEntries } from "./entries.mjs";
import { inputOf, namesOf, output, removeOthers } from "./output.mjs";

/** Passes on the compiler's maps, so that "go to definition" ends in src/. */
const declarationMaps = {
  name: "declaration-maps",
  load: {
    filter: { id: /\.d\.ts$/ },
    handler: (id) => ({ code: readFileSync(id, "utf8"), map: readFileSync(`${id}.map`, "utf8") }),
  },
};

/**
 * The bundler puts the docstring of a member of a type literal at the end of the previous line, where editors ignore it.
 * Moving it to the member's line keeps the lines of the source map.
 */
const docstringsInPlace = {
  name: "docstrings-in-place",
  generateBundle(_options, files) {
    for (const file of Object.values(files))
      if (file.type === "chunk") file.code = file.code.replace(/(?<=[;{]) (\/\*\*.*\*\/)\n( *)/g, "\n$2$1 ");
  },
};

export async function writeDeclarations() {
  const bundle = await rolldown({
    input: inputOf(typedEntries, join(root, ".cache", "types"), ".d.ts"),
    cwd: root,
    external: [externalPackages, "commander"],
    plugins: [declarationMaps, dts({ dtsOnly: true, sourcemap: true, tsconfig: false }), docstringsInPlace],
  });
  removeOthers("declarations", namesOf((await bundle.write(output)).output));
}
