/** Encodes numbers as two bytes each. */
const words = (...values: number[]) => Buffer.from(Int16Array.from(values).buffer).swap16()
const zeros = (count: number) => Array<number>(count).fill(0)

/** A TrueType font whose only glyph is a bar one em high and `weight` thousandths wide. Source: the OpenType specification. */
export function barFont(letter: string, weight: number): Buffer {
  const code = letter.codePointAt(0) ?? 0
  const [high, low] = [code >> 16, code & 0xffff]
  const tables = Object.entries({
    'OS/2': words(0, 500, weight, 5, ...zeros(35)),
    cmap:
      high > 0
        ? words(0, 1, 3, 10, 0, 12, 12, 0, 0, 28, 0, 0, 0, 1, high, low, high, low, 0, 1)
        : words(0, 1, 3, 1, 0, 12, 4, 32, 0, 4, 4, 1, 0, low, -1, 0, low, -1, 1 - low, 1, 0, 0),
    glyf: words(1, 0, 0, weight, 1_000, 3, 0, 0x101, 0x101, 0, 0, weight, 0, 0, 1_000, 0, -1_000, 0),
    head: words(1, 0, 1, 0, 0, 0, 0x5f0f, 0x3cf5, 0, 1_000, ...zeros(10), 1_000, 1_000, 0, 8, 2, 0, 0, 0),
    hhea: words(1, 0, 1_000, 0, 0, 1_000, ...zeros(11), 2),
    hmtx: words(1_000, 0, 1_000, 0),
    loca: words(0, 0, 18, 0),
    maxp: words(1, 0, 2, 4, 1, 0, 0, 2, ...zeros(8)),
    name: Buffer.concat([words(0, 1, 18, 3, 1, 0x409, 1, 6, 0), Buffer.from('Bar', 'utf16le').swap16()]),
  })
  let at = 12 + 16 * tables.length
  const rows = tables.map(([name, { length }]) => {
    at += length
    return Buffer.concat([Buffer.from(name), words(0, 0, 0, at - length, 0, length)])
  })
  return Buffer.concat([words(1, 0, tables.length, 128, 3, 16), ...rows, ...tables.map(([, table]) => table)])
}
