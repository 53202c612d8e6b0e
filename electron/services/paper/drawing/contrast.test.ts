import { expect, it } from 'vitest'
import { readable } from './contrast'

it('darkens a venue’s colour for text only if it is too light to read on paper', () => {
  expect(['#1f4fd6', '#ffd400', '#ffffff'].map(readable)).toEqual(['#1f4fd6', '#866e00', '#6c6c6c'])
})
