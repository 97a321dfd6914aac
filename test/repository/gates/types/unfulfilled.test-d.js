// @ts-expect-error: nothing is wrong with the next line, and a type test that expects an error must notice
export const fine = 1;
export const checked = 1; // TS2322
