/** What a trace can be exported to. */
export type ExportFormat = "json" | "shiviz" | "mermaid" | "perfetto" | "svg" | "text";

/** Every format, in the order in which help lists them. */
export const exportFormats: readonly ExportFormat[] = ["json", "shiviz", "mermaid", "perfetto", "svg", "text"];
