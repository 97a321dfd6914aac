const FORMS_MAX = 8;

/** The positions of the commas between the outermost arguments of a label, outside strings and nested values. */
const commasIn = (label: string, depthOfArguments: number): readonly number[] => {
  const commas: number[] = [];
  let depth = 0;
  for (const { 0: token, index } of label.matchAll(/"(?:[^"\\]|\\.)*"|[()[\]]|, /g)) {
    if (token === "(" || token === "[") depth++;
    else if (token === ")" || token === "]") depth--;
    else if (token === ", " && (depth === 0 || depth === depthOfArguments)) commas.push(index);
    if (commas.length === FORMS_MAX || (depth === 0 && token === ")" && depthOfArguments > 0)) break;
  }
  return commas;
};

/**
 * Ever shorter forms of a label, for a diagram that lacks room: `accept(ballot 4, value "a")`, `accept(ballot 4, …)`,
 * `accept`. No form ends inside a word or a value.
 */
export const shorterLabels = (label: string): readonly string[] => {
  const [name] = /^[^"([,]*[^"([, ](?=\()/.exec(label) ?? [];
  const heads = commasIn(label, name === undefined ? 0 : 1).map((comma) => label.slice(0, comma));
  const forms = heads.map((head) => `${head}, …${name === undefined ? "" : ")"}`).reverse();
  return [...new Set([label, ...forms.filter((form) => form.length < label.length), name ?? heads[0] ?? label])];
};
