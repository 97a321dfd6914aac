// Prometheus' text format. Labels are passed as text, such as `a="1",b="2"`, and never contain what a client has sent.

/** The lines that precede the samples of a metric. */
export const heading = (name: string, help: string, type: "counter" | "gauge" | "histogram"): string =>
  `# HELP ${name} ${help}\n# TYPE ${name} ${type}\n`;

export const sample = (name: string, labels: string, value: number): string =>
  `${name}${labels === "" ? "" : `{${labels}}`} ${value}\n`;

/** A metric with one sample. It is a counter if its name ends in `_total`, and otherwise a gauge. */
export const metric = (name: string, help: string, value: number, labels = ""): string =>
  heading(name, help, name.endsWith("_total") ? "counter" : "gauge") + sample(name, labels, value);
