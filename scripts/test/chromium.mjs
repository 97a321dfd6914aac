// Finds the system's Chromium. No browser is downloaded.
import { existsSync } from "node:fs";
import { refuse } from "../build/setup.mjs";

export function findChromium() {
  const usual = ["/usr/bin/chromium", "/usr/bin/chromium-browser", "/usr/bin/google-chrome"];
  const candidates = process.env.CHROMIUM ? [process.env.CHROMIUM] : usual;
  const remedy = "install it (Debian: apt-get install chromium) or set CHROMIUM to its path";
  return candidates.find(existsSync) ?? refuse(69, `Chromium is missing at ${candidates.join(", ")}: ${remedy}.`);
}
