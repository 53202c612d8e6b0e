import { type XmlElement, XmlText } from '@rgrove/parse-xml'
import { childrenOf, elementsIn, tagOf } from '../xml'
import { columnsAtMost, newSheet, type Sheet } from './sheet'

/** @param content the file `content.xml` of an OpenDocument spreadsheet */
export function odsSheets(content: XmlElement): Sheet[] {
  const styles = new Map(
    elementsIn(childrenOf(content, 'automatic-styles')[0], 'style').map(style => [
      style.attributes['style:name'],
      childrenOf(style)[0]?.attributes ?? {},
    ]),
  )
  const styleOf = ({ attributes }: XmlElement) => styles.get(attributes['table:style-name'])
  return elementsIn(content, 'table')
    .filter(table => styleOf(table)?.['table:display'] !== 'false')
    .map(table => sheetOf(table, cell => styleOf(cell)?.['fo:background-color']))
}

function sheetOf(table: XmlElement, fillOf: (cell: XmlElement) => string | undefined): Sheet {
  const { sheet, add } = newSheet(table.attributes['table:name'])
  let number = 1
  for (const row of elementsIn(table, 'table-row')) {
    const elements = cellsOf(row)
    const [cells, fills] = [elements.map(textIn), elements.map(fillOf)]
    const times = timesOf(row, 'rows')
    // The last row of a sheet is blank, and is repeated a million times.
    if (cells.some(cell => cell.trim()))
      for (let n = 0; n < times; n++) add({ number: number + n, cells, fills })
    number += times
  }
  return sheet
}

const timesOf = ({ attributes }: XmlElement, what: 'rows' | 'columns') =>
  Number(attributes[`table:number-${what}-repeated`]) || 1

function cellsOf(row: XmlElement): XmlElement[] {
  const written = childrenOf(row)
  const cells: XmlElement[] = []
  for (const cell of written.slice(0, written.findLastIndex(one => textIn(one) !== '') + 1))
    for (let n = timesOf(cell, 'columns'); n > 0 && cells.length < columnsAtMost; n--) cells.push(cell)
  return cells
}

function textIn(cell: XmlElement): string {
  const { 'office:date-value': date, 'office:value': value } = cell.attributes
  return date ?? value ?? childrenOf(cell, 'p').map(wordsIn).join('\n')
}

const wordsIn = (element: XmlElement): string =>
  tagOf(element) === 's'
    ? ' '
    : element.children
        .map(child => (child instanceof XmlText ? child.text : 'children' in child ? wordsIn(child) : ''))
        .join('')
