import { expect, it } from 'vitest'
import { codeOf, readCode } from './invitation-code'

const invitation = {
  address: '10.0.0.7',
  port: 24_601,
  secret: '00c0ffee',
  fingerprint: '0123456789abcdef0123',
}
const code = codeOf(invitation)

it('encodes the whole invitation in eight groups of five characters', () => {
  expect(code).toMatch(/^([0-9A-HJKMNP-TV-Z]{5}-){7}[0-9A-HJKMNP-TV-Z]{5}$/)
  expect(readCode(code)).toEqual({ invitation })
  const last = {
    address: '255.255.255.255',
    port: 65_535,
    secret: 'f'.repeat(8),
    fingerprint: 'f'.repeat(20),
  }
  expect(readCode(codeOf(last))).toEqual({ invitation: last })
})

it('reads a code however it was written down', () => {
  const written = code.toLowerCase().replaceAll('-', ' ').replaceAll('0', 'o').replaceAll('1', 'l')
  expect(readCode(` ${written}\n`)).toEqual({ invitation })
})

it('identifies the group that contains a typo, in any character', () => {
  for (const [at, letter] of [...code].entries()) {
    if (letter === '-') continue
    const other = letter === '7' ? '8' : '7'
    const typed = code.slice(0, at) + other + code.slice(at + 1)
    expect(readCode(typed)).toEqual({ wrongGroup: Math.floor(at / 6) + 1 })
  }
  expect(readCode(code.replace(/.$/, '!'))).toEqual({ wrongGroup: 8 })
})

it('detects swapped groups, and missing or extra characters', () => {
  const [first = '', second = '', ...others] = code.split('-')
  expect(readCode([second, first, ...others].join('-'))).toEqual({ wrongGroup: 1 })
  expect(readCode('')).toEqual({ missing: 40 })
  expect(readCode(code.slice(0, -2))).toEqual({ missing: 2 })
  expect(readCode(`${code}A`)).toEqual({ missing: -1 })
})
