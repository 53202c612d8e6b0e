import { expect, it } from 'vitest'
import { latinKey } from './latin-key'

const option = (key: string, code: string, keyCode: number, isTyping = false) =>
  latinKey({ key, code, keyCode, altKey: true }, { onMac: true, isTyping })

it('reads the letter pressed with a Mac’s Option key, according to the keyboard layout', () => {
  expect(option('®', 'KeyR', 82)).toBe('R')
  expect(option('Dead', 'KeyN', 229)).toBe('N')
  expect(option('Ω', 'KeyY', 90), 'German').toBe('Z')
  expect(option('µ', 'Semicolon', 77), 'French').toBe('M')
  expect(option('PageUp', 'PageUp', 33)).toBe('PageUp')
})

it('allows typing @ and € into a field on a German Mac', () => {
  expect([option('@', 'KeyL', 76, true), option('€', 'KeyE', 69, true)]).toEqual(['@', '€'])
  expect([option('@', 'KeyL', 76), option('ç', 'KeyC', 67, true)]).toEqual(['L', 'ç'])
})

it('leaves AltGr and other layouts unchanged on other platforms, and reads Greek keys by position', () => {
  const elsewhere = { onMac: false }
  expect(latinKey({ key: '@', code: 'KeyQ', keyCode: 81, altKey: true, ctrlKey: true }, elsewhere)).toBe('@')
  expect(latinKey({ key: 'a', code: 'KeyQ', keyCode: 65, altKey: true }, elsewhere)).toBe('a')
  expect(latinKey({ key: 'ρ', code: 'KeyR' }, elsewhere)).toBe('R')
})
