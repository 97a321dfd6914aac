/**
 * The release of etcd whose API is served. Clients choose their features by it: Kubernetes asks for watch progress only
 * from 3.5.13 on, and Patroni needs plain numbers.
 */
export const etcdVersion = { server: "3.7.0", cluster: "3.7.0", storage: "3.7.0" } as const;
