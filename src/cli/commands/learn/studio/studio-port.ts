/** Where the studio listens unless told otherwise. */
export const studioPort = 4_400;
