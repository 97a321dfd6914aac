export const shortened = (text: string, lengthMax = 60): string =>
  text.length > lengthMax ? `${text.slice(0, lengthMax)}…` : text;
