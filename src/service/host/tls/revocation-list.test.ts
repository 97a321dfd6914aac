import { X509Certificate } from "node:crypto";
import { expect, it } from "vitest";
import { issue, pemOf, revocationListOf } from "../../../../test/support/company-certificates.ts";
import { idOf, revokedIn } from "./revocation-list.ts";

const root = await issue("root");
const one = await issue("one", { issuer: root });
const other = await issue("other", { issuer: one });
const [first, second] = [one, other].map((issued) => idOf(new X509Certificate(pemOf(issued))));

const asPem = (der: Buffer): string =>
  `-----BEGIN X509 CRL-----\r\n${der.toString("base64").replace(/.{1,64}/g, "$&\r\n")}-----END X509 CRL-----\r\n`;

it("reads a list in DER, an empty list, and several lists in PEM", async () => {
  expect(revokedIn(await revocationListOf(root, [one]))).toEqual([first]);
  expect(first!.serial).toBe(BigInt(`0x${one.certificate.serialNumber}`));
  expect(revokedIn(await revocationListOf(root, []))).toEqual([]);
  const lists = asPem(await revocationListOf(root, [one])) + asPem(await revocationListOf(one, [other]));
  expect(revokedIn(Buffer.from(lists))).toEqual([first, second]);
});

it("refuses a certificate, and a list that is cut off anywhere", async () => {
  const der = await revocationListOf(root, [one]);
  const cut = Array.from(der.keys(), (length) => der.subarray(0, length));
  const halfWritten = Buffer.from(asPem(der) + asPem(der).slice(0, 60));
  for (const file of [Buffer.from(pemOf(root)), Buffer.from(root.certificate.rawData), halfWritten, ...cut])
    expect(() => revokedIn(file)).toThrow("it is not a certificate revocation list");
});
