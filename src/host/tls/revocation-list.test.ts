import { expect, it } from "vitest";
import { issue, pemOf, revocationListOf } from "../../../test/support/company-certificates.ts";
import { revokedSerialsIn } from "./revocation-list.ts";

const [root, one, other] = await Promise.all([issue("root"), issue("one"), issue("other")]);
const [first, second] = [one, other].map(({ certificate }) => BigInt(`0x${certificate.serialNumber}`));

const asPem = (der: Buffer): string =>
  `-----BEGIN X509 CRL-----\r\n${der.toString("base64").replace(/.{1,64}/g, "$&\r\n")}-----END X509 CRL-----\r\n`;

it("reads a list in DER, an empty list, and several lists in PEM", async () => {
  expect(revokedSerialsIn(await revocationListOf(root, [one, other]))).toEqual(new Set([first, second]));
  expect(revokedSerialsIn(await revocationListOf(root, []))).toEqual(new Set());
  const lists = asPem(await revocationListOf(root, [one])) + asPem(await revocationListOf(one, [other]));
  expect(revokedSerialsIn(Buffer.from(lists))).toEqual(new Set([first, second]));
});

it("refuses a certificate, and a list that is cut off anywhere", async () => {
  const der = await revocationListOf(root, [one]);
  const cut = Array.from(der.keys(), (length) => der.subarray(0, length));
  const halfWritten = Buffer.from(asPem(der) + asPem(der).slice(0, 60));
  for (const file of [Buffer.from(pemOf(root)), Buffer.from(root.certificate.rawData), halfWritten, ...cut])
    expect(() => revokedSerialsIn(file)).toThrow("it is not a certificate revocation list");
});
