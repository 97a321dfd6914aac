/** The type of a state that a test changes in ways that no type would allow. */
// biome-ignore lint/suspicious/noExplicitAny: that is its purpose.
export type Loose = any;
