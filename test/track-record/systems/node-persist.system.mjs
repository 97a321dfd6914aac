import { system } from "quorate/programs";
import { hostsWith, keepsSettings } from "./settings.mjs";

export const bug = system({
  hosts: hostsWith("./node-persist.mjs"),
  faults: { powerLosses: 1 },
  test: keepsSettings,
});
