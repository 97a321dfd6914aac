// Reads certificate revocation lists (RFC 5280, section 5.1) as etcd does: only the serial numbers count. OpenSSL's own
// check would refuse every client once a list is out of date, or if any authority of the chain has no list.
import type { X509Certificate } from "node:crypto";

interface Element {
  readonly tag: number;
  readonly content: Buffer;
}

const [integerTag, sequenceTag, utcTimeTag, generalizedTimeTag] = [0x02, 0x30, 0x17, 0x18];

const notAList = (): Error => new Error("it is not a certificate revocation list in PEM or DER");

/** Splits DER into its elements, without descending into them. */
const elementsIn = (der: Buffer): readonly Element[] => {
  const elements: Element[] = [];
  for (let at = 0; at < der.length; ) {
    const first = der[at + 1] ?? 0x80;
    const lengthBytes = first < 0x80 ? 0 : first - 0x80;
    const start = at + 2 + lengthBytes;
    if (first === 0x80 || lengthBytes > 4 || start > der.length) throw notAList();
    const end = start + (lengthBytes === 0 ? first : der.readUIntBE(at + 2, lengthBytes));
    if (end > der.length) throw notAList();
    elements.push({ tag: der[at]!, content: der.subarray(start, end) });
    at = end;
  }
  return elements;
};

const membersOf = (sequence: Element | undefined): readonly Element[] => {
  if (sequence?.tag !== sequenceTag) throw notAList();
  return elementsIn(sequence.content);
};

const isTime = (element: Element | undefined): boolean =>
  element?.tag === utcTimeTag || element?.tag === generalizedTimeTag;

const serialIn = (entry: Element): bigint => {
  const [serial] = membersOf(entry);
  if (serial?.tag !== integerTag || serial.content.length === 0) throw notAList();
  return BigInt.asIntN(8 * serial.content.length, BigInt(`0x${serial.content.toString("hex")}`));
};

const serialsOfList = (list: Element): readonly bigint[] => {
  const fields = membersOf(membersOf(list)[0]);
  // The optional version, the algorithm and the issuer precede `thisUpdate`. A certificate has no time in that place.
  const [thisUpdate, ...rest] = fields.slice(fields[0]?.tag === integerTag ? 3 : 2);
  if (!isTime(thisUpdate)) throw notAList();
  const entries = rest.find(({ tag }) => tag === sequenceTag);
  return entries === undefined ? [] : membersOf(entries).map(serialIn);
};

/** The serial numbers that the lists in a file revoke. @throws if the file has no list, or a damaged one. */
export const revokedSerialsIn = (file: Buffer): ReadonlySet<bigint> => {
  const blocks = file.toString("latin1").split("-----BEGIN X509 CRL-----").slice(1);
  const bodies = blocks.map((block) => Buffer.from(/^([^-]*)-----END/.exec(block)?.[1] ?? "", "base64"));
  const ders = blocks.length === 0 ? [file] : bodies;
  if (ders.some((der) => der.length === 0)) throw notAList();
  return new Set(ders.flatMap(elementsIn).flatMap(serialsOfList));
};

/** The serial numbers of a peer's certificate, and of the intermediate authorities that the peer has sent with it. */
export const serialsOfChain = (certificate: X509Certificate): readonly bigint[] => {
  const serials: bigint[] = [];
  for (let one: X509Certificate | undefined = certificate; one !== undefined; one = one.issuerCertificate) {
    const { serialNumber } = one;
    serials.push(serialNumber.startsWith("-") ? -BigInt(`0x${serialNumber.slice(1)}`) : BigInt(`0x${serialNumber}`));
  }
  return serials;
};
