import { readCollectCode } from '#shared/audience/collect-code'
import { inEnglish } from '#shared/languages/all'
import type { NumberKind } from '#shared/orders/numbers'

/** One interpretation of typed or scanned text. `terminal` is kept as typed. */
export type ParsedOrderQuery =
  | { by: 'id'; orderId: string }
  | { by: 'number'; kind: NumberKind; terminal: string | undefined; n: number }
  | { by: 'seat'; row: string; seat: string; words: string[] }
  | { by: 'buyer'; text: string; year?: string }

const idForm = /^[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i
/** `T03-000123`, `t3 123`, `P7-1 12`, `T03-R000123`, `R123`, `#123`. */
const numberForm = /^#?(?:(.+?)\s*[-–]\s*|([a-z]+\d+(?:[-\s]\d+)?)\s+)?([ri]?)0*(\d{1,9})$/i
const terminalLike = /^[a-z]{1,4}\d{1,4}$/i
/** `Row F 9`, `F9`, `row 12, seat 4`, each optionally followed by words from an event name. */
const seatForm = /^(row\s+)?([a-z]{1,3}|\d{1,3})(\s*,?\s*seat\s+|[\s,/-]+|)(\d{1,4}[a-z]?)(?:[\s,]+(.*))?$/i

/** `Box A 2` or `Loge 1, seat 3`. A box has no rows, so its name is used instead. */
const boxForm = /^()((?:box|loge)\s+[\p{L}\d]+)(\s*,?\s*seat\s+|[\s,/-]+)(\d{1,2})(?:[\s,]+(.*))?$/iu

/** `Okafor 2021`, `2021 Okafor` */
const nameAndYear = /^(?<name>.*\p{L}{2})[\s,]+(?<year>2\d{3})$/u
const yearAndName = /^(?<year>2\d{3})[\s,]+(?<name>\p{L}{2}.*)$/u

const kinds: Record<string, NumberKind> = { '': 'order', r: 'receipt', i: 'invoice' }

/** Every interpretation of `text`, most certain first. The stored orders determine which one applies. */
export function readingsOf(text: string): ParsedOrderQuery[] {
  const asked = readCollectCode(text)?.number ?? text.trim()
  if (idForm.test(asked)) return [{ by: 'id', orderId: asked.toLowerCase() }]
  const readings: ParsedOrderQuery[] = []
  const number = numberForm.exec(asked)
  const kind = number && kinds[(number[3] ?? '').toLowerCase()]
  if (number && kind)
    readings.push({ by: 'number', kind, terminal: number[1] ?? number[2], n: Number(number[4]) })
  // `T03-000123` cannot be a name or a seat.
  if (readings.length > 0 && terminalLike.test(number?.[1] ?? '')) return readings
  const seat = inEnglish(asked)
    .map(read => boxForm.exec(read) ?? seatForm.exec(read))
    .find(Boolean)
  if (seat && isSeat(seat))
    readings.push({
      by: 'seat',
      row: seat[2] ?? '',
      seat: seat[4] ?? '',
      words: (seat[5] ?? '').toLowerCase().split(/\s+/).filter(Boolean),
    })
  if (/\p{L}/u.test(asked) || asked.replace(/\D/g, '').length >= 4)
    readings.push({ by: 'buyer', text: asked })
  const { name, year } = (nameAndYear.exec(asked) ?? yearAndName.exec(asked))?.groups ?? {}
  if (name && year) readings.push({ by: 'buyer', text: name, year })
  return readings
}

/** Whether a text contains this number and its till, in any spelling. */
export const mentions = (
  text: string,
  { kind, n, terminal = '' }: ParsedOrderQuery & { by: 'number' },
): boolean =>
  (text.match(/[a-z]+\d+[-–][ri]?\d+/gi) ?? [])
    .flatMap(readingsOf)
    .some(
      reading =>
        reading.by === 'number' &&
        reading.kind === kind &&
        reading.n === n &&
        terminalForm(reading.terminal ?? '') === terminalForm(terminal),
    )

/** A numeric row needs a separator before the seat: `123` is not row 12. */
function isSeat([, rowWord, row = '', between = '']: RegExpExecArray): boolean {
  return /\D/.test(row) || between !== '' || rowWord !== undefined
    ? !(/^\d+$/.test(row) && between === '')
    : false
}

/** Normalises a terminal id, so that `t3` and `T03` compare equal. */
export function terminalForm(terminalId: string): string {
  return terminalId
    .trim()
    .toUpperCase()
    .replace(/(?<=\d)\s+(?=\d)/g, '-')
    .replace(/\s+/g, '')
    .replace(/(\D)0+(?=\d)/g, '$1')
}
