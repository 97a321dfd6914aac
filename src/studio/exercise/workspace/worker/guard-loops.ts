import { type Node, parse } from "acorn";
import { simple } from "acorn-walk";

/**
 * Calls `$loop()` at the start of every loop body, because a page has no debugger that could find an endless loop. The call
 * is in the line of the loop's head, and all lines keep their numbers. Throws a SyntaxError with the field `loc`.
 */
export const guardLoops = (code: string): string => {
  const inserts: (readonly [at: number, text: string])[] = [];
  const guard = ({ body }: { readonly body: Node }): void => {
    let at = body.start;
    while (/\s/.test(code[at - 1]!)) at--;
    inserts.push([at, " { $loop();"], [body.end, " }"]);
  };
  simple(parse(code, { ecmaVersion: 2023 }), {
    ForStatement: guard,
    ForInStatement: guard,
    ForOfStatement: guard,
    WhileStatement: guard,
    DoWhileStatement: guard,
  });
  inserts.sort(([one], [other]) => one - other);
  const pieces = inserts.map(([at, text], index) => code.slice(inserts[index - 1]?.[0] ?? 0, at) + text);
  return pieces.join("") + code.slice(inserts.at(-1)?.[0] ?? 0);
};
