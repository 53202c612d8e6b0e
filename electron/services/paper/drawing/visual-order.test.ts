import { expect, it } from 'vitest'
import { fromLeftToRight } from './visual-order'

const turned = (word: string) => [...word].reverse().join('')
const [night, concert] = ['ליל', 'הקונצרט']

it.each([
  ['Row 12, हिन्दी', 'Row 12, हिन्दी'],
  [`${night} ${concert}`, `${turned(concert)} ${turned(night)}`],
  [`${concert} 19:30 Big Band!`, `!Big Band 19:30 ${turned(concert)}`],
  [`Gala ${night} ${concert} 2026, Hall`, `Gala 2026 ${turned(concert)} ${turned(night)}, Hall`],
])('puts the letters of %s in visual order', (text, standing) => {
  expect(fromLeftToRight(text).join('')).toBe(standing)
})
