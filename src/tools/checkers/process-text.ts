/**
 * Precedes the number of a process in the sentence of a verdict. The exported results of the checkers have only the
 * sentence, so the report on a recorded history looks for this word to put in the client's name.
 */
export const processNoun = "process";

export const processText = (process: number | string): string => `${processNoun} ${process}`;
