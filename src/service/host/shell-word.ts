/** Quotes a word for a shell, for commands that users copy. cmd.exe only knows double quotes, which suit PowerShell too. */
export const shellWord = (word: string, platform: NodeJS.Platform = process.platform): string => {
  if (platform === "win32") return /^[\w.\\/][\w#+:.\\/-]*$/.test(word) ? word : `"${word.replaceAll('"', '""')}"`;
  return /^(?!#)[\w#@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
};
