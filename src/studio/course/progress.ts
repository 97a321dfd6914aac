import { ProgressStore } from "./progress-store.ts";

/** The student's progress, kept in the browser. All courses on one origin share it, by lesson id. */
export const progress: ProgressStore = new ProgressStore(() => localStorage);

addEventListener("storage", () => progress.reload());
