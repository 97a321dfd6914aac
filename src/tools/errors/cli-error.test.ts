import { expect, it } from "vitest";
import { failureOf } from "./cli-error.ts";

const errorWith = (code: string, cause?: Error): Error => Object.assign(new Error(code, { cause }), { code });

it("running out of file descriptors is temporary, unlike a failed disk", () => {
  const errors = [
    errorWith("ENFILE"),
    ...["EMFILE", "EIO"].map((code) => errorWith("STORAGE_FAILED", errorWith(code))),
  ];
  expect(errors.map((error) => failureOf(error).exitCode)).toEqual([75, 75, 74]);
});
