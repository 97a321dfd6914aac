/** Selects the tests of a file whose names contain one of the phrases. */
export const tests = (file, ...phrases) => phrases.map((phrase) => `${file}: ${phrase}`);
