import { X509Certificate } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import type { Command } from "commander";
import { nameIn } from "../../../../service/host/index.ts";
import { serialOf } from "../../../../service/store/auth/principal.ts";
import { usage } from "../../../../tools/errors/cli-error.ts";
import { clientCommand } from "../../../options/cluster-options.ts";
import type { Finish } from "../../../options/common-options.ts";
import { change, show } from "./access-requests.ts";

const certificateIn = (path: string): X509Certificate => {
  try {
    return new X509Certificate(readFileSync(path));
  } catch (error) {
    throw usage(`${path} is neither a certificate nor a serial number in hexadecimal: ${(error as Error).message}`);
  }
};

/**
 * The serial number from an argument: the number itself, or a certificate file. Refuses the certificate of a replica,
 * and the revocation of an authority, since revoking them would not lock anyone out.
 */
const serialIn = (argument: string, action: "revoke" | "reinstate"): string => {
  if (!existsSync(argument) && /^[0-9a-f]{1,64}$/i.test(argument.replaceAll(":", ""))) return serialOf(argument);
  const { serialNumber, subjectAltName, ca } = certificateIn(argument);
  if (ca && action === "revoke")
    throw usage(
      `${argument} belongs to an authority, and can't be revoked: only a client's own certificate is checked. Replace the authority: see "Certificates" in docs/reference/members.md`,
    );
  if (nameIn(subjectAltName)?.kind === "member")
    throw usage(
      `${argument} belongs to a replica, and can't be revoked: remove the replica with \`quorate member remove\``,
    );
  return serialOf(serialNumber);
};

export const declareCertificates = (certificates: Command, finish: Finish): void => {
  const command = (name: string, summary: string): Command =>
    clientCommand(certificates, name, summary).argument(
      "<CERTIFICATE>",
      "its file, or its serial number in hexadecimal",
    );
  command("revoke", "refuse a certificate, and end its watches")
    .description(
      "Refuses all requests with this certificate while access control is enabled, whatever password they have. Only a client's own certificate is checked, not those of its authorities.",
    )
    .action(async (certificate, flags) => {
      const serial = serialIn(certificate, "revoke");
      const done = `certificate ${serial} is refused while access control is enabled`;
      finish(await change(flags, { kind: "revoke certificate", serial }, done));
    });
  command("reinstate", "accept a revoked certificate again").action(async (certificate, flags) => {
    const serial = serialIn(certificate, "reinstate");
    finish(await change(flags, { kind: "reinstate certificate", serial }, `certificate ${serial} is accepted again`));
  });
  clientCommand(certificates, "list", "list the serial numbers of revoked certificates").action(async (flags) =>
    finish(await show(flags, { kind: "revoked certificates" }, ({ serials }) => [{ revoked: serials }, serials])),
  );
};
