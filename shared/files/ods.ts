import { type XmlElement, XmlText } from '@rgrove/parse-xml'
import { columnsAtMost, newSheet, numberAsShown, type Sheet, wholeMonth } from './sheet'
import { childrenOf, elementsIn, tagOf } from './xml'

type XmlAttributes = Record<string, string | undefined>

/** @param content the file `content.xml` of an OpenDocument spreadsheet */
export function odsSheets(content: XmlElement): Sheet[] {
  const styles = new Map(
    elementsIn(childrenOf(content, 'automatic-styles')[0], 'style').map(style => [
      style.attributes['style:name'],
      Object.assign({}, ...childrenOf(style).map(({ attributes }) => attributes)) as XmlAttributes,
    ]),
  )
  const styleOf = ({ attributes }: XmlElement) => styles.get(attributes['table:style-name'])
  return elementsIn(content, 'table')
    .filter(table => styleOf(table)?.['table:display'] !== 'false')
    .map(table => sheetOf(table, style => styles.get(style) ?? {}))
}

function sheetOf(table: XmlElement, lookOf: (style: string | undefined) => XmlAttributes): Sheet {
  const { sheet, add } = newSheet(table.attributes['table:name'])
  // LibreOffice omits a cell's style if it matches the column's.
  const columns = repeated(elementsIn(table, 'table-column'))
  const styleAt = ({ attributes }: XmlElement, n: number) =>
    attributes['table:style-name'] ?? columns[n]?.attributes['table:default-cell-style-name']
  let number = 1
  for (const row of elementsIn(table, 'table-row')) {
    const elements = cellsOf(row)
    const [cells, looks] = [elements.map(textIn), elements.map(styleAt).map(lookOf)]
    const fills = looks.map(look => look['fo:background-color'])
    const isStruck = looks.some(
      (look, n) => cells[n] && (look['style:text-line-through-style'] ?? 'none') !== 'none',
    )
    const times = timesOf(row, 'rows')
    // The last row of a sheet is blank, and is repeated a million times.
    if (cells.some(cell => cell.trim()))
      for (let n = 0; n < times; n++) add({ number: number + n, cells, fills, isStruck })
    number += times
  }
  return sheet
}

const timesOf = ({ attributes }: XmlElement, what: 'rows' | 'columns') =>
  Number(attributes[`table:number-${what}-repeated`]) || 1

function cellsOf(row: XmlElement): XmlElement[] {
  const written = childrenOf(row)
  return repeated(written.slice(0, written.findLastIndex(one => textIn(one) !== '') + 1))
}

function repeated(written: readonly XmlElement[]): XmlElement[] {
  const cells: XmlElement[] = []
  for (const cell of written)
    for (let n = timesOf(cell, 'columns'); n > 0 && cells.length < columnsAtMost; n--) cells.push(cell)
  return cells
}

function textIn(cell: XmlElement): string {
  const { 'office:date-value': date, 'office:value': value } = cell.attributes
  // A formula that fails has the value 0.
  if (cell.attributes['calcext:value-type'] === 'error') return cell.text.trim()
  if (cell.attributes['office:value-type'] === 'percentage')
    return `${Number((100 * Number(value)).toPrecision(15))}%`
  const shown = childrenOf(cell, 'p').map(wordsIn).join('\n')
  if (date && /^[\p{L}\d]+\.?[ /.-]\d+$/u.test(shown)) return wholeMonth(date)
  if (date || value === undefined) return date ?? shown
  // A number format may add leading zeros or letters.
  if (/^(0[\d -]+|\p{L}[\p{L}\d/-]*\d)$/u.test(shown)) return shown
  return numberAsShown(value, { hasCents: /[.,]\d\d\D*$/.test(shown), sign: /[€£$]/.exec(shown)?.[0] })
}

const wordsIn = (element: XmlElement): string =>
  tagOf(element) === 's'
    ? ' '
    : element.children
        .map(child => (child instanceof XmlText ? child.text : 'children' in child ? wordsIn(child) : ''))
        .join('')
