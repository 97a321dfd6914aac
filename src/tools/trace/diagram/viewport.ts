/** The part of the axis that the diagram shows, and its size in CSS pixels. */
export interface Viewport {
  /** The position at the left edge. */
  readonly from: number;
  /** Pixels for one unit of the axis. */
  readonly scale: number;
  readonly width: number;
  /** Pixels left of the lanes, for the names of the processes. */
  readonly namesWidth: number;
}

const scaleMin = 1e-7;
const scaleMax = 2_000;

/** The horizontal place of a position. */
export const xOf = ({ from, scale, namesWidth }: Viewport, at: number): number => namesWidth + (at - from) * scale;

/** The position at a horizontal place. */
export const positionAt = ({ from, scale, namesWidth }: Viewport, x: number): number => from + (x - namesWidth) / scale;

/** How much of the axis is visible. */
export const spanOf = ({ width, scale, namesWidth }: Viewport): number => (width - namesWidth) / scale;

/** Zooms around a point that stays where it is. */
export const zoomed = (viewport: Viewport, factor: number, x: number = viewport.width / 2): Viewport => {
  const scale = Math.min(scaleMax, Math.max(scaleMin, viewport.scale * factor));
  return { ...viewport, scale, from: positionAt(viewport, x) - (x - viewport.namesWidth) / scale };
};

/** Scrolls by a number of pixels. */
export const moved = (viewport: Viewport, pixels: number): Viewport => ({
  ...viewport,
  from: viewport.from + pixels / viewport.scale,
});

/** Shows a part of the axis. */
export const fitted = (viewport: Viewport, from: number, until: number): Viewport => ({
  ...viewport,
  from,
  scale: Math.max(scaleMin, (viewport.width - viewport.namesWidth - 24) / Math.max(1, until - from)),
});

/** Scrolls as little as needed to show a position with a margin, which is a share of the width. */
export const revealing = (viewport: Viewport, at: number, margin: number): Viewport => {
  const span = spanOf(viewport);
  if (at < viewport.from) return { ...viewport, from: at - span * margin };
  return { ...viewport, from: Math.max(viewport.from, at - span * (1 - margin)) };
};
