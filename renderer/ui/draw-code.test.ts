import { expect, it } from 'vitest'
import { id } from '#shared/base/ids'
import { drawCode } from './draw-code'

it('generates distinct, valid codes without easily confused characters', () => {
  const codes = Array.from({ length: 500 }, () => drawCode(2))
  expect(new Set(codes).size).toBe(codes.length)
  for (const code of codes) {
    expect(code).toMatch(/^[A-Z34679]{4}-[A-Z34679]{4}$/)
    expect(code).not.toMatch(/[BILMNOSZ01258]/)
    expect(id.safeParse(code).success).toBe(true)
  }
})
