/** Offers a file for download. */
export const save = (content: Blob, name: string): void => {
  const link = Object.assign(document.createElement("a"), { href: URL.createObjectURL(content), download: name });
  link.click();
  URL.revokeObjectURL(link.href);
};
