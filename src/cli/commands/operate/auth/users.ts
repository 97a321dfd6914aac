import type { Command } from "commander";
import { preparePasswords } from "../../../../service/client/kv/prepare-passwords.ts";
import { type AccessChange, operatorRole } from "../../../../service/store/auth/access-types.ts";
import { hashPassword } from "../../../../service/wire/passwords.ts";
import { usage } from "../../../../tools/errors/cli-error.ts";
import { clientCommand } from "../../../options/cluster-options.ts";
import type { Finish } from "../../../options/common-options.ts";
import { readNewPassword } from "../../../options/passwords.ts";
import type { KeyValueFlags } from "../../store/with-client.ts";
import { change, show } from "./access-requests.ts";

const newPasswordHelp = "It asks for the password, or reads one line from the standard input. Only a hash is sent.";

const setPassword = (
  flags: KeyValueFlags,
  kind: "add user" | "set password",
  user: string,
  done: string,
): Promise<number> => {
  const withPassword = async (connection: object): Promise<AccessChange> => {
    const password = await readNewPassword(user);
    await preparePasswords(connection);
    return { kind, user, password: await hashPassword(password) };
  };
  return change(flags, withPassword, done);
};

export const declareUsers = (users: Command, finish: Finish): void => {
  const command = (name: string, summary: string): Command =>
    clientCommand(users, name, summary).argument("<USER>", "the name of the user");
  command("add", "add a user")
    .description(`Adds a user without roles. ${newPasswordHelp}`)
    .option("--no-password", "the user has only certificates with its name")
    .action(async (user, flags) => {
      if (flags.password && user.includes(":"))
        throw usage(
          "USER is only the name, not NAME:PASSWORD as in etcdctl: the password is asked for. If the name has a colon, add it with --no-password, then run `quorate auth user password`",
        );
      const done = `user ${user} was added`;
      finish(
        await (flags.password
          ? setPassword(flags, "add user", user, done)
          : change(flags, { kind: "add user", user, password: null }, done)),
      );
    });
  command("delete", "delete a user, and end its watches").action(async (user, flags) =>
    finish(await change(flags, { kind: "delete user", user }, `user ${user} was deleted`)),
  );
  command("password", "set a password, and end the logins with the old one")
    .description(`Sets the password of a user. ${newPasswordHelp}`)
    .action(async (user, flags) =>
      finish(await setPassword(flags, "set password", user, `user ${user} has a new password`)),
    );
  command("grant", "give a user a role")
    .argument(
      "<ROLE>",
      `a role that was added; or root, which may do everything; or ${operatorRole}, which may change members, save snapshots and compact`,
    )
    .action(async (user, role, flags) =>
      finish(await change(flags, { kind: "grant role", user, role }, `user ${user} has the role ${role}`)),
    );
  command("revoke", "take a role from a user")
    .argument("<ROLE>", "the name of the role")
    .action(async (user, role, flags) =>
      finish(await change(flags, { kind: "revoke role", user, role }, `user ${user} no longer has the role ${role}`)),
    );
  command("get", "list the roles of a user").action(async (user, flags) =>
    finish(
      await show(flags, { kind: "user", user }, ({ roles, hasPassword }) => [{ user, roles, hasPassword }, roles]),
    ),
  );
  clientCommand(users, "list", "list the users").action(async (flags) =>
    finish(await show(flags, { kind: "users" }, (facts) => [{ users: facts.users }, facts.users])),
  );
};
