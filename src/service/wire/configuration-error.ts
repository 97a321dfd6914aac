/**
 * A configuration file or the directory of a cluster is invalid. The message names the file, the field and the remedy.
 */
export class ConfigurationError extends Error {
  override readonly name: string = "ConfigurationError";
  /** Identifies this class where `instanceof` does not work, as for errors from a worker. */
  readonly code: "CONFIGURATION" = "CONFIGURATION";
}
