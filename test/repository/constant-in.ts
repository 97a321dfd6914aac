import { runInNewContext } from "node:vm";

/** Evaluates a numeric constant, field or default in a source text. Returns undefined if the name isn't found. */
export const constantIn = (source: string, name: string): number | undefined => {
  const written = new RegExp(`\\b${name}(?:: number =| =|:) ([\\dx_*+<-][\\dx_ .*+/<-]*?)(?:[;,]| \\})`).exec(
    source,
  )?.[1];
  return written === undefined ? undefined : (runInNewContext(written) as number);
};
