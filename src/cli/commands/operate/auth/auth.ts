import type { Command } from "commander";
import { accessWithoutTlsText } from "../../../../service/server/replica/event-text.ts";
import { readClusterFile } from "../../../../service/wire/index.ts";
import { clusterFileOf } from "../../../options/cluster-flags.ts";
import { clientCommand, exitCodes } from "../../../options/cluster-options.ts";
import type { Finish } from "../../../options/common-options.ts";
import { complain } from "../../../terminal/terminal.ts";
import type { KeyValueFlags } from "../../store/with-client.ts";
import { change, show } from "./access-requests.ts";
import { declareCertificates } from "./certificates.ts";
import { declareRoles } from "./roles.ts";
import { declareUsers } from "./users.ts";

const enabled = "access control is enabled: log in with --user NAME, or use a certificate with a user's name";

const showStatus = (flags: KeyValueFlags): Promise<number> =>
  show(flags, { kind: "status" }, ({ isEnabled }) => {
    if (isEnabled && readClusterFile(clusterFileOf(flags)).security.kind !== "tls")
      complain(`warning: ${accessWithoutTlsText}`);
    return [{ enabled: isEnabled }, [`access control is ${isEnabled ? "enabled" : "disabled"}`]];
  });

export const declareAuth = (auth: Command, finish: Finish): void => {
  auth
    .description(
      "Manages users and roles, for all protocols. Access control is off until it is enabled. First add the user root, and grant it the role root. From then on, only users with that role may change anything here.",
    )
    .addHelpText("after", exitCodes());
  clientCommand(auth, "enable", "check every request from now on").action(async (flags) =>
    finish(await change(flags, { kind: "enable" }, enabled)),
  );
  clientCommand(auth, "disable", "let every client do everything; users and roles stay").action(async (flags) =>
    finish(await change(flags, { kind: "disable" }, "access control is disabled")),
  );
  clientCommand(auth, "status", "show whether access control is enabled").action(async (flags) =>
    finish(await showStatus(flags)),
  );
  declareUsers(auth.command("user").summary("add, change and list users"), finish);
  declareRoles(auth.command("role").summary("add, change and list roles"), finish);
  declareCertificates(auth.command("cert").summary("revoke the certificates of clients"), finish);
};
