import { expect, it } from "vitest";
import { parseHistory } from "./parse-history.ts";

const read = (text: string, name = "history.csv") => parseHistory([{ name, text }], {}).history;
const valuesOf = (text: string): unknown => read(text).operations.map(({ argument, result }) => [argument, result]);

const header = "client,op,key,input,output,start,end";

it("reads cells as JSON or else as text, and an empty one as null", () => {
  const rows = [
    '0,cas,a,"[1,2]",TRUE,1,2',
    "0,get,a,,,3,4",
    "0,get,a,,007,5,6",
    "0,get,a,,9007199254740993,7,8",
    "0,get,a,,NULL,9,10",
    "0,get,a,,\\N,11,12",
  ];
  expect(valuesOf([header, ...rows].join("\n"))).toEqual([
    [[1, 2], true],
    [null, null],
    [null, "007"],
    [null, "9007199254740993"],
    [null, null],
    [null, null],
  ]);
});

it.each([",", ";", "\t", "|"])("finds the separator %j", (separator) =>
  expect(valuesOf(`${header}\n0,put,a,1,,1,2\n0,get,a,,1,3,4`.replaceAll(",", separator))).toEqual(
    valuesOf(`${header}\n0,put,a,1,,1,2\n0,get,a,,1,3,4`),
  ),
);

it("keeps digits as text if they are appended to, and the empty text if the table tells it from null", () => {
  expect(valuesOf(`${header}\n0,append,a,1,,1,2\n0,get,a,,12,3,4\n0,get,b,,"",5,6`)).toEqual([
    ["1", "1"],
    [null, "12"],
    [null, ""],
  ]);
});

it.each([
  ["in the last column", 'process,type,f,value\n0,invoke,read,\n0,ok,read,""', ""],
  ["in the first column", 'value,process,type,f\n,0,invoke,read\n"",0,ok,read', ""],
  [
    "only in a blank line or past the last column",
    '"process","type","f","value",\n"0","invoke","read","",\n\n"0","ok","read","",',
    null,
  ],
  ["only inside a quoted cell", 'process,type,f,value,note\n0,invoke,read,"",",,"\n0,ok,read,"",x', null],
])("tells the empty text from null by an unquoted empty cell: %s", (_where, text, answer) => {
  expect(valuesOf(text)).toEqual([[null, answer]]);
});

it("finds the header below a title, and counts lines across quoted line breaks and multibyte text", () => {
  const history = read(
    '\ufeffRun 7\r\nClient ID;Op;Value;Start Time;End Time;Région\r\n0;write;"é\r\né";1;2;eu\r\n;;;;;\r\n0;read;x;3;4;eu\r\n',
  );
  expect(history.operations.map(({ invokeOffset }) => history.source.place(invokeOffset))).toEqual([
    "line 3",
    "line 6",
  ]);
  expect([history.notes, history.unreadFields]).toEqual([
    ["1 line above the header skipped"],
    [{ name: "Région", count: 2 }],
  ]);
});

it.each([
  [`${header}\n0,get,a,,1,3`, /line 2.*expected 7 cells, as in the header, found 6/],
  [`${header}\n0,cas,a,[1,2],true,1,2`, /line 2.*found 8/],
  [`${header}\n0,get,a,,1,1,2\n0,get,a,,"1,3,4`, /line 3.*a quote is not closed/],
  [`${header},key\n`, /the column "key" appears twice/],
  [`${header}\n0,get,a,,1,01/02/2026,01/02/2026`, /line 2.*expected the start to be a number, or a date and time/],
  ["0,get,a,,1,3,4", /expected a header such as/],
  [
    "client,op,timestamp,duration\n0,get,1,2",
    /no column "start" or "type": give each operation a "start" and an "end"/,
  ],
  ["client,what,start,end\n0,get,1,2", /no column for the function: name it "op"/],
])("refuses a malformed table with its line: %j", (text, message) => {
  expect(() => read(text)).toThrow(message);
});

it("keeps the spaces of a value between tabs, and says that it removes them elsewhere", () => {
  const rows = [header, "0,put,a,x ,,1,2"].join("\n");
  expect(valuesOf(rows.replaceAll(",", "\t"))).toEqual([["x ", "x "]]);
  expect(read(rows).notes).toEqual([expect.stringContaining("spaces around cells are removed")]);
  expect(read(rows.replace("x ", '"x "')).notes).toEqual([]);
});

it("says so if different cells are read as the same value", () => {
  const notesOf = (answer: string) => read(`${header}\n0,put,a,"1.10",,1,2\n0,get,a,,"${answer}",3,4`).notes;
  expect(notesOf("1.1")).toEqual([expect.stringContaining("the cells 1.10 and 1.1 are read as the same value")]);
  expect(notesOf("1.10")).toEqual([]);
});

it("does not let two stray quotes hide a row", () => {
  const text = `${header},note\n0,get,a,,1,1,2,"a\n0,get,a,,9,3,4,b"`;
  expect(() => read(text.replaceAll(",", "\t"))).toThrow(/line 2.*a cell that contains other rows/);
  expect(read(text).notes).toEqual(["quotes join several lines into one cell in 1 row, first in history.csv, line 2"]);
});
