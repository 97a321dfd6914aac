import { type Browser, chromium } from "playwright-core";
import { type Browser as Firefox, launch } from "puppeteer-core";
import { findChromium } from "../../scripts/test/chromium.mjs";
import { findFirefox } from "../../scripts/test/firefox.mjs";

/** Each new window would preload the popups of its address bar, which takes two seconds of CPU time. */
const addressBarPopups = ["WebUIOmniboxPopup", "WebUIOmniboxAimPopup"];

/** Chromium reads only the last `--disable-features`, so this repeats Playwright's own list. */
const disabledByPlaywright = [
  "AvoidUnnecessaryBeforeUnloadCheckSync",
  "DestroyProfileOnBrowserClose",
  "HttpsUpgrades",
  "HttpsFirstBalancedModeAutoEnable",
  "LensOverlay",
  "MediaRouter",
  "PaintHolding",
  "ThirdPartyStoragePartitioning",
  "AvoidCorsURLLoaderRestartOnRedirect",
  "OptimizationHints",
  "NetworkTimeServiceQuerying",
  "AimEnabled",
  "PreconnectToSearch",
];

/** Starts the system's Chromium without a window. */
export const launchChromium = (): Promise<Browser> =>
  chromium.launch({
    executablePath: findChromium(),
    args: ["--no-sandbox", `--disable-features=${[...disabledByPlaywright, ...addressBarPopups].join()}`],
  });

/** Playwright drives only its own build of Firefox. Puppeteer speaks WebDriver BiDi with the system's. */
export const launchFirefox = (): Promise<Firefox> =>
  launch({
    browser: "firefox",
    executablePath: findFirefox(),
    // The tests need only 127.0.0.1, and Firefox's own services must reach nothing.
    extraPrefsFirefox: { "network.dns.disabled": true, "network.trr.mode": 5 },
  });
