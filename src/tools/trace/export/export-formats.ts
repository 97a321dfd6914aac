/** The formats to which a trace can be exported. */
export type ExportFormat = "json" | "shiviz" | "mermaid" | "perfetto" | "svg" | "text";

/** All export formats, in display order. */
export const exportFormats: readonly ExportFormat[] = ["json", "shiviz", "mermaid", "perfetto", "svg", "text"];
