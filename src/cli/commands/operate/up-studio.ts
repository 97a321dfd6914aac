import type { Server } from "node:http";
import { complain, print, terminalOf } from "../../terminal/terminal.ts";
import { studioPort } from "../learn/studio/studio-port.ts";
import { startStudio } from "../learn/studio/studio-server.ts";

/** Serves the studio beside the cluster. If the studio's default port is in use, takes any free port. */
export const serveStudio = async ({ json }: { readonly json?: boolean }): Promise<Server> => {
  const { url, server } = await startStudio(studioPort).catch(() => startStudio(0));
  if (json === true) complain(`the studio is at ${url}`);
  else print(`\n${terminalOf().paint("See and break protocols in the browser", "bold")}\n  ${url}\n`);
  return server;
};
