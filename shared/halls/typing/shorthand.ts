import { holdKinds } from '../venue'
import type { Vocabulary } from './rules'

/** Expands shorthand into plain lines. `rows` and `seats` return undefined for any other text. */
export function shorthandOf(any: (name: keyof Vocabulary) => string) {
  const and = `(?:\\s*[,;&+]\\s*|\\s+${any('and')}\\s+)`
  const itemsOf = (list: string) => list.split(new RegExp(and, 'iu'))
  const row = `(?:${any('rows')}\\s*)?[a-z]{1,2}(?:-[a-z]{1,2})?\\s+\\d+(?:-\\d+)?(?:\\s*${any('seats')})?`
  // In `A 1-20, no 13`, `no` is not a row.
  const rowList = new RegExp(
    `^([^,:]+:\\s*)?(${row}(?:${and}(?!${any('without')}|${any('filler')}|${any('to')})${row})+)([\\s,;]+\\p{L}.*)?$`,
    'iu',
  )
  const block = new RegExp(
    `^([^,:]+:\\s*)?([1-9]|1\\d|2[0-6])\\s+${any('rows')}\\s+${any('of')}\\s*(\\d.*)$`,
    'iu',
  )
  const label = '(?:[a-z]|aa|bb|cc|dd)(?:-[a-z]{1,2})?'
  const someRows = new RegExp(
    `^(?:${any('rows')}\\s*)?(${label}(?:${and}${label})+)\\s+([\\p{L}\\d].*)$`,
    'iu',
  )
  const seat = '[a-z]{1,2}\\d+(?:-[a-z]{0,2}\\d+)?'
  const seatList = new RegExp(`^(${seat}(?:${and}${seat})*)\\s+(\\p{L}.*)$`, 'iu')
  const leftOut = new RegExp(
    `^${any('without')}\\s+(?:${any('seats')}\\s+)?(${seat}(?:${and}${seat})*)(?![\\p{L}\\d])(.*)$`,
    'iu',
  )
  const marks = (['wheelchair', 'restrictedView', 'removable', ...holdKinds] as const).map(any).join('|')
  const markFirst = new RegExp(`^(${marks})\\s*:\\s*(\\S.*)$`, 'iu')
  return {
    /** Moves a leading mark to the end, so that `House seats: B 1-4` does not name a section. Other text is unchanged. */
    markLast: (text: string): string => text.replace(markFirst, '$2 $1'),
    /** Expands lines such as `A 10, B 12 curved`, `A and C zone Front` and `10 rows of 14`. */
    rows(text: string): string[] | undefined {
      const [, name = '', count, seats] = block.exec(text) ?? []
      if (count) return [`${name}A-${String.fromCharCode(64 + Number(count))} ${seats}`]
      const [, labels, rest] = someRows.exec(text) ?? []
      if (labels) return itemsOf(labels).map(item => `${item} ${rest}`)
      const [, heading = '', list, ofAll = ''] = rowList.exec(text) ?? []
      return list ? itemsOf(list).map(item => heading + item + ofAll) : undefined
    },
    /** Expands `A1 and A14 wheelchair`, `C3-C6 press` or `no C5` into one line per row. */
    seats(text: string): string[] | undefined {
      const absent = leftOut.exec(text)
      const [, list, marks] = absent ?? seatList.exec(text) ?? []
      if (!list) return undefined
      const byRow = new Map<string, string[]>()
      for (const item of itemsOf(list.toUpperCase())) {
        const label = item.replace(/\d.*/, '')
        byRow.set(label, [...(byRow.get(label) ?? []), item.replaceAll(label, '')])
      }
      return [...byRow].map(
        ([label, numbers]) => `${label} ${absent ? 'no seats' : 'seats'} ${numbers.join(', ')} ${marks}`,
      )
    },
  }
}
