import { isIP } from "node:net";
import { isWildcard } from "../../../../service/host/address.ts";
import { isLoopback } from "../../../../service/server/config/etcd-configuration.ts";
import { addressOf, addressText } from "../../../../service/wire/configuration-fields.ts";
import { addressAt, listenHostOf } from "./hosts.ts";

/** The fields of a configuration that depend on the replica's host. */
export interface HostFields {
  readonly admin?: string | undefined;
  readonly adminNames?: readonly string[] | undefined;
  readonly etcd?: { readonly address: string | readonly string[]; readonly url?: string | undefined } | undefined;
}

/** The names by which the admin port may be addressed. An IP address needs no entry. */
const adminNamesOf = (host: string, others: readonly string[] = []): readonly string[] | undefined => {
  const names = isIP(host) === 0 ? [host, ...others] : others;
  return names.length > 0 ? names : undefined;
};

const etcdUrlAt = (host: string, listens: string): string =>
  `https://${addressText({ host, port: addressOf(listens)?.port ?? 0 })}`;

export const defaultHostFields = (host: string, servesEtcd: boolean): HostFields => {
  const address = addressAt(listenHostOf(host), "etcd");
  return {
    admin: addressAt(listenHostOf(host), "admin"),
    adminNames: adminNamesOf(host),
    etcd: servesEtcd ? { address, url: etcdUrlAt(host, address) } : undefined,
  };
};

/** The fields of the replica on host `from`, for one on host `to`. What the operator has chosen stays, such as ports. */
export const movedHostFields = ({ admin, adminNames = [], etcd }: HostFields, from: string, to: string): HostFields => {
  const moved = (text: string): string => {
    const address = addressOf(text);
    if (address === undefined) return text;
    const isOnEveryHost = address.host !== listenHostOf(from) && (isLoopback(address.host) || isWildcard(address.host));
    return isOnEveryHost ? text : addressText({ ...address, host: listenHostOf(to) });
  };
  const addresses = [etcd?.address ?? []].flat().map(moved);
  return {
    admin: admin && moved(admin),
    adminNames: adminNamesOf(
      to,
      adminNames.filter((name) => name !== from),
    ),
    etcd: etcd && {
      ...etcd,
      address: addresses.length === 1 ? addresses[0]! : addresses,
      url: etcdUrlAt(to, addresses.at(-1) ?? ""),
    },
  };
};
