import { field, fieldsIn, tagged } from './fields'

const tag = { line: 0x07, lines: 0x25 }
/** The attribute byte that starts a printed line. `feed` is followed by the number of blank lines. */
const attribute = { feed: 0xff, last: 0x80, centred: 0x40 }
/** The line width requested from the terminal, chosen to fit the narrowest paper roll. */
export const receiptColumns = 32

/** The characters of code page 437 from 0x80 upwards, as far as receipts need them. */
const upperLetters = 'ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜ¢£¥₧ƒáíóúñÑ'
const sharpS = 0xe1
const latinLetters = 'ÖÜßàâäçèéêëîïôöùûü'

function letterOf(byte: number): string {
  if (byte < 0x20 || byte === 0x7f) return ' '
  if (byte < 0x80) return String.fromCharCode(byte)
  if (byte === sharpS) return 'ß'
  // Some terminals send ISO 8859-1. Its letters overlap the box-drawing and Greek characters of code page 437, which
  // receipts never use.
  return (
    upperLetters[byte - 0x80] ??
    (latinLetters.includes(String.fromCharCode(byte)) ? String.fromCharCode(byte) : '?')
  )
}

const textOf = (bytes: Buffer) => Array.from(bytes, letterOf).join('').trimEnd()

/** Assembles the terminal's print commands into receipts, and emits each receipt once it is complete. */
export function gatherReceipts(onReceipt: (lines: string[]) => void) {
  let lines: string[] = []
  const end = () => {
    if (lines.some(Boolean)) onReceipt(lines)
    lines = []
  }
  return {
    /** Flushes a receipt whose last line was not marked. */
    end,
    /** Handles "Print Line". */
    line(data: Buffer) {
      const [look = 0, feeds = 1] = data
      if (look === attribute.feed) return void lines.push(...Array<string>(feeds).fill(''))
      const text = textOf(data.subarray(1))
      const indent = look & attribute.centred ? Math.max(0, (receiptColumns - text.length) >> 1) : 0
      lines.push(text && ' '.repeat(indent) + text)
      if (look > attribute.last) end()
    },
    /** Handles "Print Text-Block", which contains one receipt. */
    block(data: Buffer) {
      const texts = tagged(tag.lines, fieldsIn(data).get(field.tlv))
      lines.push(...texts.flatMap(text => tagged(tag.line, text)).map(textOf))
      end()
    },
  }
}
