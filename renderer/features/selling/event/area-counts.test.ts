import { describe, expect, it } from 'vitest'
import { placesIn } from './area-counts'

describe('placesIn', () => {
  it('counts the places in the given states across all areas', () => {
    const areas = [{ states: '..hrsb' }, { states: '.ss' }]
    expect(placesIn(areas, '.')).toBe(3)
    expect(placesIn(areas, 's', 'r')).toBe(4)
  })

  it('recounts an area after it changes', () => {
    const area = { states: '..' }
    expect(placesIn([area], '.')).toBe(2)
    expect(placesIn([{ ...area, states: '.s' }], '.')).toBe(1)
  })
})
