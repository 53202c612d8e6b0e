import type { XmlElement } from '@rgrove/parse-xml'
import { columnsAtMost, newSheet, numberAsShown, type Sheet, wholeMonth } from './sheet'
import { childrenOf, elementsIn, tagOf } from './xml'

interface CellStyle {
  fill: string | undefined
  isStruck: boolean
  shows: 'date' | 'month' | 'percent' | 'number'
  /** For a format such as `"LT-"0000`: the prefix of a whole number, and the number of digits to pad it to. */
  code: { start: string; digits: number } | undefined
  hasCents: boolean
  /** The currency symbol. */
  sign: string | undefined
}

/** @param part returns the XML file at a path in the archive */
export function xlsxSheets(part: (path: string) => XmlElement | undefined): Sheet[] {
  const targets = new Map(
    childrenOf(part('xl/_rels/workbook.xml.rels')).map(({ attributes }) => [
      attributes.Id,
      attributes.Target,
    ]),
  )
  const strings = childrenOf(part('xl/sharedStrings.xml'), 'si').map(stringOf)
  const styles = stylesOf(part('xl/styles.xml'))
  return elementsIn(part('xl/workbook.xml'), 'sheet')
    .filter(({ attributes }) => (attributes.state ?? 'visible') === 'visible')
    .map(({ attributes }) => {
      const path = `xl/${targets.get(attributes['r:id'])?.replace(/^\/xl\//, '')}`
      return sheetOf(attributes.name, part(path), strings, styles)
    })
}

function sheetOf(
  name: string | undefined,
  root: XmlElement | undefined,
  strings: string[],
  styles: CellStyle[],
) {
  const { sheet, add } = newSheet(name)
  for (const [n, row] of elementsIn(root, 'row').entries()) {
    const cells: string[] = []
    const fills: CellStyle['fill'][] = []
    let isStruck = false
    let column = -1
    for (const cell of childrenOf(row, 'c')) {
      column = columnOf(cell.attributes.r) ?? column + 1
      if (column >= columnsAtMost) break
      const style = styles[Number(cell.attributes.s ?? 0)]
      cells[column] = textIn(cell, strings, style)
      fills[column] = style?.fill
      isStruck ||= Boolean(style?.isStruck && cells[column])
    }
    add({
      number: Number(row.attributes.r ?? n + 1),
      cells: Array.from(cells, cell => cell ?? ''),
      fills,
      isStruck,
    })
  }
  return sheet
}

/** `C7` is in column 2. */
function columnOf(address = ''): number | undefined {
  const letters = /^[A-Z]+/.exec(address)?.[0]
  return letters
    ? [...letters].reduce((sum, letter) => sum * 26 + letter.charCodeAt(0) - 64, 0) - 1
    : undefined
}

/** Omits the phonetic guides (furigana) in Japanese text. */
const stringOf = (item: XmlElement) =>
  childrenOf(item)
    .filter(child => tagOf(child) !== 'rPh')
    .map(child => (tagOf(child) === 't' ? child.text : (childrenOf(child, 't')[0]?.text ?? '')))
    .join('')

const dayZero = Date.UTC(1899, 11, 30)

function textIn(cell: XmlElement, strings: string[], style: CellStyle | undefined): string {
  const [inline] = childrenOf(cell, 'is')
  if (inline) return stringOf(inline)
  const value = childrenOf(cell, 'v')[0]?.text ?? ''
  const { t: type = 'n' } = cell.attributes
  if (type === 's') return strings[Number(value)] ?? ''
  if (type !== 'n' || value === '') return value
  // A spreadsheet turns `1-12` into a date, whose serial number must not be mistaken for a seat number.
  if (style?.shows === 'date') return momentOf(Number(value)) ?? value
  if (style?.shows === 'month') return wholeMonth(momentOf(Number(value)) ?? value)
  if (style?.code && /^\d+$/.test(value)) return style.code.start + value.padStart(style.code.digits, '0')
  return style?.shows === 'percent'
    ? `${Number((Number(value) * 100).toPrecision(15))}%`
    : numberAsShown(value, style ?? {})
}

/** A date, a time of day, or both. */
function momentOf(days: number): string | undefined {
  const text: string | null = new Date(dayZero + Math.round(days * 86_400) * 1_000).toJSON()
  return days < 1 ? text?.slice(11, 16) : text?.slice(0, 16).replace('T00:00', '')
}

function stylesOf(root: XmlElement | undefined): CellStyle[] {
  const listed = (tag: string) => childrenOf(childrenOf(root, tag)[0])
  const fills = listed('fills').map(fill => {
    const { rgb, theme, indexed, tint = '' } = elementsIn(fill, 'fgColor')[0]?.attributes ?? {}
    const isWhite = theme === '0' && !tint
    return rgb ? `#${rgb.slice(-6)}` : isWhite ? undefined : (theme ?? indexed)?.concat(' ', tint)
  })
  const struck = listed('fonts').map(font =>
    childrenOf(font, 'strike').some(({ attributes: { val } }) => val !== '0' && val !== 'false'),
  )
  const codes = new Map(
    listed('numFmts').map(({ attributes }) => [attributes.numFmtId, attributes.formatCode]),
  )
  return listed('cellXfs').map(({ attributes: { fillId, fontId, numFmtId } }) => ({
    isStruck: struck[Number(fontId)] ?? false,
    fill: fills[Number(fillId)],
    shows: shownBy(Number(numFmtId), codes.get(numFmtId)),
    hasCents:
      /^(2|4|7|8|39|40|43|44)$/.test(numFmtId ?? '') ||
      /^[^%]*0\.00(?!0)[^%]*$/.test(codes.get(numFmtId) ?? ''),
    sign: /[€£]|(?<!\[)\$/.exec(codes.get(numFmtId) ?? '')?.[0],
    code: codeShownBy(codes.get(numFmtId) ?? ''),
  }))
}

function codeShownBy(format: string): CellStyle['code'] {
  const [, start = '', digits = ''] = /^((?:"[\p{L}\d /-]*"|\\[\p{L}-])*)(0[0\s\\"-]*|#)$/u.exec(format) ?? []
  const shown = start.replace(/["\\]/g, '')
  return digits ? { start: shown, digits: digits.replace(/[^0]/g, '').length } : undefined
}

/** The formats up to 49 are built in, and have no code. */
function shownBy(format: number, code = ''): CellStyle['shows'] {
  const signs = code.replace(/".*?"|\[.*?\]|\\./g, '')
  if (format === 17 || (/y/i.test(signs) && !/d/i.test(signs))) return 'month'
  if ((format >= 14 && format <= 22) || /[dyh]/i.test(signs)) return 'date'
  return format === 9 || format === 10 || signs.includes('%') ? 'percent' : 'number'
}
