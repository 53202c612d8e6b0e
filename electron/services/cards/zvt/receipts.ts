import { field, fieldsIn, tagged } from './fields'

const tag = { line: 0x07, lines: 0x25 }
/** The first byte of a printed line. After `feed` comes the number of empty lines. */
const attribute = { feed: 0xff, last: 0x80, centred: 0x40 }
/** The terminal is asked for lines that fit the narrowest roll. */
export const receiptColumns = 32

/** The letters of code page 437 from 80 on, as far as receipts use them. */
const upperLetters = 'ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜ¢£¥₧ƒáíóúñÑ'
const sharpS = 0xe1
const latinLetters = 'ÖÜßàâäçèéêëîïôöùûü'

function letterOf(byte: number): string {
  if (byte < 0x20 || byte === 0x7f) return ' '
  if (byte < 0x80) return String.fromCharCode(byte)
  if (byte === sharpS) return 'ß'
  // Some terminals send ISO 8859-1. Its letters lie where code page 437 has lines and Greek, which no receipt needs.
  return (
    upperLetters[byte - 0x80] ??
    (latinLetters.includes(String.fromCharCode(byte)) ? String.fromCharCode(byte) : '?')
  )
}

const textOf = (bytes: Buffer) => Array.from(bytes, letterOf).join('').trimEnd()

/** Puts the terminal's print commands together, and hands over each receipt when it is whole. */
export function gatherReceipts(onReceipt: (lines: string[]) => void) {
  let lines: string[] = []
  const end = () => {
    if (lines.some(Boolean)) onReceipt(lines)
    lines = []
  }
  return {
    /** Hands over a receipt whose last line was not marked. */
    end,
    /** Takes "Print Line". */
    line(data: Buffer) {
      const [look = 0, feeds = 1] = data
      if (look === attribute.feed) return void lines.push(...Array<string>(feeds).fill(''))
      const text = textOf(data.subarray(1))
      const indent = look & attribute.centred ? Math.max(0, (receiptColumns - text.length) >> 1) : 0
      lines.push(text && ' '.repeat(indent) + text)
      if (look > attribute.last) end()
    },
    /** Takes "Print Text-Block", which is one receipt. */
    block(data: Buffer) {
      const texts = tagged(tag.lines, fieldsIn(data).get(field.tlv))
      lines.push(...texts.flatMap(text => tagged(tag.line, text)).map(textOf))
      end()
    },
  }
}
