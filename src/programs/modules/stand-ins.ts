// Files that a host loads in place of packages.
import { running } from "../process/simulated-process.ts";

/** The file that replaces a module, if there is one. A stand-in that imports its own key gets the real module. */
export const standInFor = (specifier: string, importer: string): string | undefined => {
  const { command, machine } = running();
  const standIn = command.standIns?.bySpecifier.get(specifier);
  if (standIn === undefined || standIn.path === importer) return undefined;
  machine.usedStandIns.add(standIn);
  machine.leaveOut(`the real ${standIn.label}`);
  return standIn.path;
};
