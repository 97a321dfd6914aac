export const tlsVersion = { minVersion: "TLSv1.3" } as const;
