import { expect, it } from "vitest";
import { readEnvelope } from "./envelope.ts";

const read = (line: string) => readEnvelope(line, (name) => name.startsWith("n"));
const line = '{"src":"n1","dest":"n2","body":{"a":9007199254740993}}';

it.each([` ${line}\r`, line.replace("{", '{"id":4,')])("reads %j", (text) =>
  expect(read(text)).toEqual({ src: "n1", dest: "n2", line }),
);

it.each([
  ["hello", "is not valid JSON"],
  ["[1]", "must be one JSON object"],
  ['{"dest":"n2","body":{}}', 'without a valid "src"'],
  ['{"src":"n1","dest":2,"body":{}}', 'without a valid "dest"'],
  ['{"src":"n1","dest":"n2"}', 'without a valid "body"'],
  ['{"src":"n1","dest":"n2","body":{},"type":1}', 'the field "type" outside its body'],
  ['{"src":"x","dest":"n2","body":{}}', 'from "x", which is not a node'],
  ['{"src":"n1","dest":"y","body":{}}', 'to "y", which is not a node'],
])("refuses %s", (text, sentence) => expect(read(text)).toContain(sentence));
