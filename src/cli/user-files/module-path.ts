/** Whether a path has an extension of TypeScript or JavaScript. */
export const isModulePath = (path: string): boolean => /\.(?:[cm]?[jt]s|[jt]sx)$/.test(path);
