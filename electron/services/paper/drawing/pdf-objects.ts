import { promisify } from 'node:util'
import { deflate, inflate } from 'node:zlib'

/** A PDF as written by the drawing library. Strings hold one byte per character. Source: ISO 32000-1, 7.5. */
export interface PdfObjects {
  /** The content between `obj` and `endobj`, keyed by object number. */
  bodies: Map<number, string>
  /** @returns a reference to the new object */
  add(body: string): string
  toBuffer(): Buffer
}

/** Splits a PDF into its objects so that they can be modified. */
export function objectsOf(pdf: Buffer): PdfObjects {
  const whole = pdf.toString('latin1')
  const tableAt = whole.lastIndexOf('\nxref\n') + 1
  const table = whole.slice(tableAt)
  const starts = Array.from(table.matchAll(/^(\d{10}) 00000 n/gm), ([, at], n) => ({
    id: n + 1,
    at: Number(at),
  }))
  const inFile = starts.toSorted((one, other) => one.at - other.at)
  const bodies = new Map(starts.map(({ id }) => [id, '']))
  for (const [n, { id, at }] of inFile.entries())
    bodies.set(id, whole.slice(at + `${id} 0 obj\n`.length, whole.lastIndexOf('\nendobj', inFile[n + 1]?.at)))
  return {
    bodies,
    add(body) {
      bodies.set(bodies.size + 1, body)
      return `${bodies.size} 0 R`
    },
    toBuffer() {
      let file = whole.slice(0, inFile[0]?.at)
      let rows = '0000000000 65535 f \n'
      for (const [id, body] of bodies) {
        rows += `${String(file.length).padStart(10, '0')} 00000 n \n`
        file += `${id} 0 obj\n${body}\nendobj\n`
      }
      const size = bodies.size + 1
      const trailer = table
        .slice(table.indexOf('trailer'), table.indexOf('startxref'))
        .replace(/\/Size \d+/, `/Size ${size}`)
      return Buffer.from(
        `${file}xref\n0 ${size}\n${rows}${trailer}startxref\n${file.length}\n%%EOF\n`,
        'latin1',
      )
    },
  }
}

/** The body of a stream object with `content` compressed, and with `entries` added to its dictionary. */
export async function packed(content: string, entries = ''): Promise<string> {
  const bytes = await promisify(deflate)(Buffer.from(content, 'latin1'))
  return `<<${entries} /Filter /FlateDecode /Length ${bytes.length}>> stream\n${bytes.toString('latin1')}\nendstream`
}

/** The decompressed content of a stream object. */
export async function unpacked(body: string): Promise<string> {
  const start = body.indexOf('stream\n') + 'stream\n'.length
  const content = body.slice(start, body.lastIndexOf('\nendstream'))
  if (!body.slice(0, start).includes('/FlateDecode')) return content
  return (await promisify(inflate)(Buffer.from(content, 'latin1'))).toString('latin1')
}
