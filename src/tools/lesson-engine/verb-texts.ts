/** The buttons that the menus of a step and of a playground share. */
export const verbTexts = {
  deliver: "Deliver now",
  drop: "Drop",
  "time out": "Time out now",
  crash: "Crash",
  restart: "Restart",
  "cut off": "Cut off",
  reconnect: "Reconnect",
} as const;

/** A process that has never run is started, not restarted. */
export const startText = "Start";
