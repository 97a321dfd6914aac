import type { StateView } from "../simulate/index.ts";

/** Views between two samples. Bars move evenly, and all else stays as it is until the next sample. */
export const viewsBetween = (
  views: readonly StateView[],
  next: readonly StateView[] | undefined,
  share: number,
): readonly StateView[] => {
  if (next === undefined || !views.some(({ kind }) => kind === "bars")) return views;
  return views.map((view, at) => {
    const later = next[at];
    if (view.kind !== "bars" || later?.kind !== "bars") return view;
    const rows = view.rows.map((row, index) => ({
      ...row,
      share: row.share + ((later.rows[index]?.share ?? row.share) - row.share) * share,
    }));
    return { ...view, rows };
  });
};
