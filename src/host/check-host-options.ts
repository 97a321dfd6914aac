import {
  aDirectory,
  aFunction,
  aMap,
  anObject,
  aText,
  checkFields,
  optional,
  wholeNumber,
} from "../model/arguments/check-argument.ts";
import { warnOfUnknownOptions } from "../model/arguments/unknown-options.ts";
import { nodeHostOptions } from "./known-options.ts";

const hostFields = {
  stack: anObject,
  cluster: aText,
  self: wholeNumber(0),
  addresses: aMap,
  directory: aDirectory,
  security: anObject,
  on: optional(anObject),
  onFailure: aFunction,
};

/** Validates the options of `NodeHost.start`. @throws ArgumentError. */
export const checkHostOptions = (options: object): void => {
  const onIndication = Object(options).on === undefined ? aFunction : optional(aFunction);
  checkFields(
    "NodeHost.start",
    options,
    { ...hostFields, onIndication },
    "NodeHost.start({ stack, cluster, self, addresses, … })",
  );
  warnOfUnknownOptions("NodeHost.start", options, nodeHostOptions);
};
