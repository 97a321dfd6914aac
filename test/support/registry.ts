/**
 * Variables for a process that reaches a package registry. The test runner takes extra certificates away from all other
 * processes, because Node 20 parses them at every start.
 */
export const registryVariables: Readonly<Record<string, string>> =
  process.env["QUORATE_REGISTRY_CA_CERTS"] === undefined
    ? {}
    : { NODE_EXTRA_CA_CERTS: process.env["QUORATE_REGISTRY_CA_CERTS"] };
