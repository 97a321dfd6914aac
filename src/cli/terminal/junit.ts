import { stripVTControlCharacters } from "node:util";
import type { Outcome } from "../../tools/checkers/index.ts";
import { escaped } from "../../tools/trace/svg/markup.ts";
import { writeOutputFile } from "../options/output-file.ts";

/** One verdict as a test case. */
export interface TestCase {
  readonly suite: string;
  readonly name: string;
  readonly outcome: Outcome;
  /** The strength of the verdict, or what went wrong. */
  readonly message: string;
  readonly details?: string | undefined;
  /** Set if the outcome is reported, but does not count for the exit code. */
  readonly isSkipped?: boolean;
}

/** An unknown verdict becomes an error and not a skipped test, because CI systems count skipped tests as success. */
const elements = { violated: "failure", unknown: "error" } as const;

const caseXml = ({ suite, name, outcome, message, details = message, isSkipped }: TestCase): string => {
  // Strip colour codes, since diagrams may have been drawn for a terminal.
  const text = escaped(stripVTControlCharacters(details));
  const output = `<system-out>${text}</system-out>`;
  const counted =
    outcome === "holds"
      ? output
      : `<${elements[outcome]} type="${outcome}" message="${escaped(message)}">${text}</${elements[outcome]}>`;
  const body = isSkipped === true ? `<skipped message="${escaped(message)}"/>${output}` : counted;
  return `    <testcase classname="${escaped(suite)}" name="${escaped(name)}">${body}</testcase>`;
};

const countsXml = (cases: readonly TestCase[]): string => {
  const counted = cases.filter(({ isSkipped }) => isSkipped !== true);
  const count = (wanted: Outcome): number => counted.filter(({ outcome }) => outcome === wanted).length;
  const skipped = counted.length === cases.length ? "" : ` skipped="${cases.length - counted.length}"`;
  return `tests="${cases.length}" failures="${count("violated")}" errors="${count("unknown")}"${skipped}`;
};

/** Writes verdicts as JUnit XML, for `--junit FILE`. */
export const writeJunit = (path: string, cases: readonly TestCase[]): void => {
  const suites = [...new Set(cases.map(({ suite }) => suite))].flatMap((name) => {
    const own = cases.filter(({ suite }) => suite === name);
    return [`  <testsuite name="${escaped(name)}" ${countsXml(own)}>`, ...own.map(caseXml), "  </testsuite>"];
  });
  const head = ['<?xml version="1.0" encoding="UTF-8"?>', `<testsuites name="quorate" ${countsXml(cases)}>`];
  writeOutputFile(path, [...head, ...suites, "</testsuites>", ""].join("\n"));
};
