import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { shellWord } from "../shell-word.ts";
import type { CertificateName } from "./member-name.ts";

/** The file with the CA's private key. */
export const authorityKeyName = "authority.key";

/** How to renew a certificate: the complete command, and what to do with its files. */
export const renewalText = (certificateFile: string, name: CertificateName): string => {
  const folder = dirname(certificateFile);
  const hasAuthority = existsSync(join(folder, authorityKeyName));
  const subject = name.kind === "member" ? `--members ${name.member}` : `--clients ${shellWord(name.client)}`;
  const command = `npx quorate certs ${hasAuthority ? shellWord(folder) : "DIR"} --cluster ${shellWord(name.cluster)} ${subject}`;
  return hasAuthority
    ? `renew it with \`${command}\``
    : `renew it with \`${command}\`, where DIR is the folder with ${authorityKeyName}, and replace the old pair with the new one. If the files come from \`quorate setup\`, use \`quorate setup renew\` instead`;
};
