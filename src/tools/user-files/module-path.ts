/** Whether a path has an extension of TypeScript or JavaScript. */
export const isModulePath = (path: string): boolean => /\.(?:[cm]?[jt]s|[jt]sx)$/.test(path);

/** Whether a path has an extension of TypeScript or JSX. */
export const needsCompiler = (path: string): boolean => /\.(?:[cm]?ts|[jt]sx)$/.test(path);

/** Whether a file belongs to an installed package. */
export const isInPackage = (path: string): boolean => /[\\/]node_modules[\\/]/.test(path);

/** Whether a source may have static imports. A wrong "yes" only costs time. */
export const mayImport = (text: string): boolean => /(?:^|[;}/])\s*(?:import|export)[\s{*"']/m.test(text);
