import type { BarsView, GraphView, StateView } from "../simulator/index.ts";

/** A number on its way to a later one, if there is one. */
type Mix = (now: number, later: number | undefined) => number;

const barsBetween = (view: BarsView, later: BarsView, mix: Mix): BarsView => ({
  ...view,
  rows: view.rows.map((row, at) => ({ ...row, share: mix(row.share, later.rows[at]?.share) })),
});

const graphBetween = (view: GraphView, later: GraphView, mix: Mix): GraphView => ({
  ...view,
  lines: view.lines.map((line, at) => {
    const { points = [] } = later.lines[at] ?? {};
    if (points.length !== line.points.length) return line;
    return {
      ...line,
      points: line.points.map(([x, y], index) => [mix(x, points[index]![0]), mix(y, points[index]![1])]),
    };
  }),
  spans: (view.spans ?? []).map((span, at) => ({ ...span, to: mix(span.to, later.spans?.[at]?.to) })),
});

/** Views between two samples. Bars and graphs move evenly, and all else stays as it is until the next sample. */
export const viewsBetween = (
  views: readonly StateView[],
  next: readonly StateView[] | undefined,
  share: number,
): readonly StateView[] => {
  if (next === undefined || !views.some(({ kind }) => kind === "bars" || kind === "graph")) return views;
  const mix: Mix = (now, later = now) => now + (later - now) * share;
  return views.map((view, at) => {
    const later = next[at];
    if (view.kind === "bars" && later?.kind === "bars") return barsBetween(view, later, mix);
    return view.kind === "graph" && later?.kind === "graph" ? graphBetween(view, later, mix) : view;
  });
};
