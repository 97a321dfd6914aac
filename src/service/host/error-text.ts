import { isError } from "../../model/plain/realm.ts";

/**
 * The message of an error, never empty. If all addresses of a host name fail, Node throws an `AggregateError` with an
 * empty message and the reasons in `errors`.
 */
export const errorText = (error: unknown): string => {
  if (!isError(error)) return String(error);
  if (error.message !== "") return error.message;
  const { errors, code } = error as { readonly errors?: unknown; readonly code?: unknown };
  if (Array.isArray(errors) && errors.length > 0) return [...new Set(errors.map(errorText))].join(", ");
  return typeof code === "string" ? code : error.name;
};
