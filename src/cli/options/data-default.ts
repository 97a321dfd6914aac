/** Default data directory of `quorate up`. */
export const dataDefault = "quorate-data";
