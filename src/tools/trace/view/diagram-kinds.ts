import type { TraceKind } from "../../../model/index.ts";
import { traceKinds } from "../file/trace-record.ts";

/** Hidden by default: calls between the modules of a node, and the host's bookkeeping. */
const kindsHidden: readonly TraceKind[] = ["boot", "settled", "durable", "request", "indication", "disk"];

/** The kinds of event that a diagram shows by default. */
export const kindsDrawn: ReadonlySet<TraceKind> = new Set(traceKinds.filter((kind) => !kindsHidden.includes(kind)));
