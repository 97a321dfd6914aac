/** A file is not a complete, valid backup. */
export class BackupError extends Error {
  override readonly name: string = "BackupError";
  readonly code: "BACKUP" = "BACKUP";
}
