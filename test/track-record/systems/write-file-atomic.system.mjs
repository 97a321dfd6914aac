import { system } from "quorate/programs";
import { hostsWith, keepsSettings } from "./settings.mjs";

export const bug = system({
  hosts: hostsWith("./write-file-atomic.mjs"),
  faults: { fullDisks: 1 },
  test: keepsSettings,
});
