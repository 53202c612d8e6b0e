/* The data of a ZVT message: numbers in packed decimal, fields that begin with their number ("bitmaps"), and TLV. */

/** The fields that the driver sends or reads. */
export const field = {
  service: 0x03,
  amount: 0x04,
  tlv: 0x06,
  trace: 0x0b,
  status: 0x19,
  cardNumber: 0x22,
  result: 0x27,
  deviceId: 0x29,
  currency: 0x49,
  totals: 0x60,
  receiptNumber: 0x87,
} as const

/** Encodes a number as packed decimal. */
export const bcd = (value: number | string, bytes: number): number[] => [
  ...Buffer.from(String(value).padStart(bytes * 2, '0'), 'hex'),
]

/** @returns undefined if the field is missing or contains non-decimal digits */
export function numberIn(bytes: Buffer | undefined): number | undefined {
  const digits = bytes?.toString('hex') ?? ''
  return /^\d+$/.test(digits) ? Number(digits) : undefined
}

const sized = (size: number, ...fields: number[]) => fields.map(field => [field, size] as const)

/** These fields have no length prefix, so the driver needs their sizes even to skip them. */
const fixedBytes = new Map([
  ...sized(1, 0x01, 0x02, 0x03, 0x05, 0x19, 0x27, 0x8a, 0x8c, 0xa0),
  ...sized(2, 0x0d, 0x0e, 0x17, 0x3a, 0x49, 0x87),
  ...sized(3, 0x0b, 0x0c, 0x37, 0x3d, 0x88, 0xaa),
  ...sized(4, 0x29),
  ...sized(5, 0xba),
  ...sized(6, 0x04),
  ...sized(8, 0x3b),
  ...sized(15, 0x2a),
])

/** These fields have a length prefix of this many bytes, each holding one decimal digit. */
const lengthDigits = new Map([
  ...sized(2, 0x22, 0x23, 0x2d, 0x8b, 0xa7),
  ...sized(3, 0x24, 0x2e, 0x3c, 0x60, 0x9a, 0xaf),
])

export type ZvtFields = ReadonlyMap<number, Buffer>

/** Reads fields up to the first unknown or truncated one. */
export function fieldsIn(data: Buffer): ZvtFields {
  const fields = new Map<number, Buffer>()
  for (let at = 0; at < data.length; ) {
    const name = data.readUInt8(at)
    const span = spanOf(name, data, at + 1)
    if (!span || span.end > data.length) break
    fields.set(name, data.subarray(span.start, span.end))
    at = span.end
  }
  return fields
}

function spanOf(name: number, data: Buffer, at: number): ByteSpan | undefined {
  if (name === field.tlv) return tlvSpan(data, at)
  const bytes = fixedBytes.get(name)
  if (bytes) return { start: at, end: at + bytes }
  const digits = lengthDigits.get(name)
  if (!digits) return undefined
  const length = data.subarray(at, at + digits).reduce((sum, digit) => sum * 10 + (digit & 0x0f), 0)
  return { start: at + digits, end: at + digits + length }
}

interface ByteSpan {
  start: number
  end: number
}

/** A length below 128 is stored in a single byte. For greater lengths, the first byte says how many length bytes follow. */
function tlvSpan(data: Buffer, at: number): ByteSpan {
  const first = data[at] ?? 0
  const start = at + 1 + (first < 0x80 ? 0 : first & 0x7f)
  const length =
    first < 0x80 ? first : data.subarray(at + 1, start).reduce((sum, byte) => sum * 256 + byte, 0)
  return { start, end: start + length }
}

/** The values with this tag at the top level of a TLV container. */
export function tagged(tag: number, data: Buffer = Buffer.alloc(0)): Buffer[] {
  const values: Buffer[] = []
  for (let at = 0; at < data.length; ) {
    let own = data.readUInt8(at++)
    for (let goesOn = (own & 0x1f) === 0x1f; goesOn && at < data.length; at++) {
      own = own * 256 + data.readUInt8(at)
      goesOn = data.readUInt8(at) >= 0x80
    }
    const { start, end } = tlvSpan(data, at)
    if (own === tag) values.push(data.subarray(start, end))
    at = end
  }
  return values
}
