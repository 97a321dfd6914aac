import { relative } from "node:path";
import { shellWord } from "../../../service/host/shell-word.ts";

/** The command that starts one replica from the current directory. */
export const startCommandOf = (configurationFile: string): string => {
  const near = relative(process.cwd(), configurationFile);
  return `npx quorate serve --config ${shellWord(near.startsWith("..") ? configurationFile : near)}`;
};
