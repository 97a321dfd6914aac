import type { TraceKind } from "../../model/index.ts";
import { traceKinds } from "../file/trace-record.ts";

/** What a diagram leaves out unless asked: the calls between the layers inside a node, and the housekeeping of hosts. */
const kindsHidden: readonly TraceKind[] = ["boot", "settled", "durable", "request", "indication", "disk"];

/** The kinds of event that a diagram shows unless told otherwise. */
export const kindsDrawn: ReadonlySet<TraceKind> = new Set(traceKinds.filter((kind) => !kindsHidden.includes(kind)));
