import { Argument, type Command, Option } from "commander";
import { toBytes } from "../../../../service/client/kv/entries.ts";
import { bytesJson } from "../../../../service/client/kv/entry-json.ts";
import { arrayOf } from "../../../../service/client/kv/latin1-bytes.ts";
import { operatorRole, type Permission } from "../../../../service/store/auth/access-types.ts";
import { prefixKeys } from "../../../../service/store/kv/prefix-keys.ts";
import { clientCommand } from "../../../options/cluster-options.ts";
import type { Finish } from "../../../options/common-options.ts";
import { quotedBytes } from "../../store/quoted-bytes.ts";
import { change, show } from "./access-requests.ts";

type Range = Omit<Permission, "allows">;

const rangeOf = (text: string, flags: { readonly prefix?: boolean; readonly end?: string }): Range => {
  const key = toBytes(text, "KEY");
  if (flags.prefix === true) return { end: "", ...prefixKeys(key) };
  return { key, end: flags.end === undefined ? "" : toBytes(flags.end, "--end") || "\0" };
};

const rangeText = ({ key, end }: Range): string => {
  const [from, to] = [key, end].map((bytes) => quotedBytes(arrayOf(bytes)));
  if (end === "") return `key ${from}`;
  if (end === "\0") return key <= "\0" ? "all keys" : `keys from ${from}`;
  return end === prefixKeys(key).end ? `prefix ${from}` : `keys from ${from} to before ${to}`;
};

const permissionJson = ({ key, end, allows }: Permission): object => ({
  allows,
  ...bytesJson("key", arrayOf(key)),
  ...bytesJson("end", arrayOf(end)),
});

const builtInRoles: ReadonlyMap<string, string> = new Map([
  ["root", "built in: every right"],
  [operatorRole, "built in: change members, save snapshots, compact"],
]);

const shownRole = (role: string, permissions: readonly Permission[]): readonly [object, readonly string[]] => [
  { role, builtIn: builtInRoles.has(role), permissions: permissions.map(permissionJson) },
  [builtInRoles.get(role) ?? [], permissions.map((one) => `${one.allows}\t${rangeText(one)}`)].flat(),
];

const shownRoles = (added: readonly string[]): readonly [object, readonly string[]] => [
  { roles: added, builtInRoles: [...builtInRoles.keys()] },
  [...[...builtInRoles].map((row) => row.join("\t")), ...added.filter((role) => !builtInRoles.has(role))],
];

const withKeys = (command: Command): Command =>
  command
    .argument("<KEY>", "a key, a prefix, or the start of a range")
    .option("--prefix", 'all keys that begin with KEY; "" is every key')
    .addOption(new Option("--end <END>", 'the keys from KEY to before END; "" is no end').conflicts("prefix"));

export const declareRoles = (roles: Command, finish: Finish): void => {
  const command = (name: string, summary: string): Command =>
    clientCommand(roles, name, summary).argument("<ROLE>", "the name of the role");
  command("add", "add a role without permissions").action(async (role, flags) =>
    finish(await change(flags, { kind: "add role", role }, `role ${role} was added`)),
  );
  command("delete", "delete a role, and take it from its users").action(async (role, flags) =>
    finish(await change(flags, { kind: "delete role", role }, `role ${role} was deleted`)),
  );
  const right = new Argument("<RIGHT>", "what the role may do").choices(["read", "write", "readwrite"]);
  withKeys(command("grant", "let a role read or write keys").addArgument(right)).action(
    async (role, allows, key, flags) => {
      const range = rangeOf(key, flags);
      finish(
        await change(
          flags,
          { kind: "grant permission", role, ...range, allows },
          `role ${role}: ${allows} on ${rangeText(range)}`,
        ),
      );
    },
  );
  withKeys(command("revoke", "remove a permission, named as it was granted")).action(async (role, key, flags) => {
    const range = rangeOf(key, flags);
    finish(
      await change(
        flags,
        { kind: "revoke permission", role, ...range },
        `role ${role} lost its permission on ${rangeText(range)}`,
      ),
    );
  });
  command("get", "list the permissions of a role").action(async (role, flags) =>
    finish(
      await show(
        flags,
        { kind: "role", role },
        ({ permissions }) => shownRole(role, permissions),
        builtInRoles.has(role) ? shownRole(role, []) : undefined,
      ),
    ),
  );
  clientCommand(roles, "list", "list the built-in roles, and those that were added").action(async (flags) =>
    finish(await show(flags, { kind: "roles" }, (facts) => shownRoles(facts.roles))),
  );
};
