import type { Setup } from "../../../tools/simulator/index.ts";

/**
 * Names a story that violates the agreement property `id`, for scenarios in which random runs are unlikely to violate
 * it. A campaign then runs that story too.
 */
export const withAgreementBrokenIn = (story: string, id: string, setup: Setup): Setup => ({
  ...setup,
  properties: setup.properties.map((property) => (property.id === id ? { ...property, refutedBy: story } : property)),
});
