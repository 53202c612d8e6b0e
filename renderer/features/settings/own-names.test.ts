import { expect, it } from 'vitest'
import { linesOf, readLines } from './own-names'

it('parses typed and pasted names', () => {
  const { names } = readLines('\uFEFFStalls=Parkett\r\n\n Balcony \t Rang\t\nE=mc² = Die Formel', 'de')
  expect(linesOf(names, 'de')).toBe('Stalls = Parkett\nBalcony = Rang\nE=mc² = Die Formel')
})

it.each(['Balcony', 'Balcony =', '= Rang', `Balcony = ${'x'.repeat(201)}`])(
  'reports the line number of %s',
  line => {
    expect(readLines(`Stalls = Parkett\n\n${line}`, 'de').wrongLine).toBe(3)
  },
)
