import { expect, it } from 'vitest'
import { fewestPrefixes } from './first-reading'

it('reads neighbouring events in one request, but never a shelved event', () => {
  const loaded = ['c:ab:', 'c:ac:', 'c:b1:', 'c:b2:', 'c:b22:', 'c:🎭:']
  expect(fewestPrefixes('c:', loaded, [])).toEqual(['c:'])
  expect(fewestPrefixes('c:', loaded, ['c:b21:', 'c:🎻:'])).toEqual(['c:a', 'c:b1', 'c:b2:', 'c:b22', 'c:🎭'])
  expect(fewestPrefixes('c:', [], ['c:b21:'])).toEqual([])
})
