import { expect, it } from 'vitest'
import { type Numbering, rowLabels, seatLabels } from './numbering'

it.each<[number[], Numbering, string]>([
  [[4], { scheme: 'consecutive', first: 5, isFromRight: true }, '8 7 6 5'],
  [[3], { scheme: 'odd' }, '1 3 5'],
  [[3], { scheme: 'even' }, '2 4 6'],
  [[3, 3], { scheme: 'odd-left' }, '5 3 1 2 4 6'],
  [[5], { scheme: 'odd-left' }, '5 3 1 2 4'],
  [[2, 3], { scheme: 'odd-right' }, '4 2 1 3 5'],
  [[2, 3, 2], { scheme: 'hundreds' }, '3 1 101 102 103 2 4'],
  [[2], { scheme: 'hundreds' }, '101 102'],
])('numbers blocks of %j by %j as %s', (blocks, numbering, labels) => {
  expect(seatLabels(blocks, numbering).join(' ')).toBe(labels)
})

it('letters and numbers rows, past Z and without I and O', () => {
  expect(rowLabels('H', 7, { without: ['I', 'O'] }).join(' ')).toBe('H J K L M N P')
  expect(rowLabels('Y', 4).join(' ')).toBe('Y Z AA AB')
  expect(rowLabels('Y', 4, { isDoubling: true }).join(' ')).toBe('Y Z AA BB')
  expect(rowLabels('az', 2).join(' ')).toBe('az ba')
  expect(rowLabels('12', 3, { without: ['13'] }).join(' ')).toBe('12 14 15')
  expect(rowLabels('R09', 2).join(' ')).toBe('R09 R10')
})
