import { describe, expect, it } from 'vitest'
import { chordOf } from '../../../ui/chord'
import { printedKeys } from '../../../ui/kbd'
import { type KeyRow, keyTable } from './key-table'
import { commandOf, isKeptFromBrowser } from './keys'

const press = (key: string, more: Partial<Parameters<typeof commandOf>[0]> = {}) => ({
  key,
  code: '',
  shiftKey: false,
  ctrlKey: false,
  altKey: false,
  metaKey: false,
  repeat: false,
  ...more,
})
const rows: readonly KeyRow[] = keyTable

describe('the key table', () => {
  it('maps each key to one command, and gives each command a label', () => {
    const keys = rows.flatMap(row => row.keys)
    expect(keys.filter((key, at) => keys.indexOf(key) !== at)).toEqual([])
    expect(rows.filter(row => row.says === '' || row.keys.length === 0)).toEqual([])
  })

  it('leaves F11 to the system for toggling full screen', () => {
    expect(rows.flatMap(row => row.keys).filter(key => key.includes('F11'))).toEqual([])
    expect(isKeptFromBrowser(press('F11'))).toBe(false)
  })
})

describe('commandOf', () => {
  it('treats F1 to F8 as price keys wherever the focus is, and removes a ticket with Shift', () => {
    expect(commandOf(press('F1'), 'text')).toEqual({ does: 'price', key: 'F1', at: 0 })
    expect(commandOf(press('F8', { shiftKey: true }), 'page')).toMatchObject({ does: 'takeAway', at: 7 })
  })

  it('adds one ticket per press and ignores auto-repeat', () => {
    expect(commandOf(press('F1', { repeat: true }), 'page')).toBeUndefined()
    expect(commandOf(press('5', { repeat: true }), 'page')).toMatchObject({ does: 'type' })
  })

  it('never sells on an auto-repeat, or on a key that a control handles', () => {
    expect(commandOf(press('Enter'), 'page')).toMatchObject({ does: 'confirm' })
    expect(commandOf(press('Enter', { repeat: true }), 'page')).toBeUndefined()
    expect(commandOf(press('Enter'), 'control')).toBeUndefined()
    expect(commandOf(press('Enter'), 'text')).toBeUndefined()
  })

  it('treats digits as a count or cash everywhere except in a text field', () => {
    expect(commandOf(press('5'), 'page')).toMatchObject({ does: 'type', key: '5' })
    expect(commandOf(press(','), 'control')).toMatchObject({ does: 'type', key: ',' })
    expect(commandOf(press('5'), 'text')).toBeUndefined()
  })

  it('ignores shortcuts that belong to the system or to other components', () => {
    expect(commandOf(press('j', { ctrlKey: true }), 'page')).toBeUndefined()
    expect(commandOf(press('F5', { ctrlKey: true }), 'page')).toBeUndefined()
    expect(commandOf(press('F4', { altKey: true }), 'page')).toBeUndefined()
    expect(commandOf(press('q'), 'page')).toBeUndefined()
  })

  it('accepts a letter only with Alt, by its key cap on any layout, and never with AltGr', () => {
    for (const letter of 'abcdefghijklmnopqrstuvwxyz')
      for (const shiftKey of [false, true])
        expect(commandOf(press(letter, { shiftKey }), 'page')).toBeUndefined()
    expect(commandOf(press('a', { code: 'KeyQ', altKey: true }), 'text'), 'French').toMatchObject({
      does: 'goods',
    })
    expect(commandOf(press('y', { code: 'KeyZ', altKey: true }), 'page'), 'German').toMatchObject({
      does: 'ticketLanguage',
    })
    expect(commandOf(press('b', { altKey: true, ctrlKey: true }), 'page')).toBeUndefined()
    expect(commandOf(press('B', { altKey: true, shiftKey: true }), 'page')).toBeUndefined()
  })

  it('focuses the search box, and goes back from anywhere', () => {
    expect(commandOf(press('/'), 'control')).toMatchObject({ does: 'search' })
    expect(commandOf(press('/', { shiftKey: true }), 'page')).toMatchObject({ does: 'search' })
    expect(commandOf(press('/'), 'text')).toBeUndefined()
    expect(commandOf(press('Escape'), 'text')).toMatchObject({ does: 'back' })
  })

  it('does nothing in a dialog or menu, which handles its own keys', () => {
    expect(commandOf(press('F1'), 'apart')).toBeUndefined()
    expect(commandOf(press('Escape'), 'apart')).toBeUndefined()
  })
})

describe('isKeptFromBrowser', () => {
  it.each(['F1', 'F3', 'F5', 'F6', 'F7', 'F10'])('blocks the browser’s action for %s', key => {
    expect(isKeptFromBrowser(press(key))).toBe(true)
  })

  it('does not block the keys that close windows or open tools', () => {
    expect(isKeptFromBrowser(press('F4', { ctrlKey: true }))).toBe(false)
    expect(isKeptFromBrowser(press('F4', { altKey: true }))).toBe(false)
    expect(isKeptFromBrowser(press('F12'))).toBe(false)
  })
})

it('names a key as typed, and displays it as printed on the keyboard', () => {
  expect(chordOf(press('k', { ctrlKey: true }))).toBe('Ctrl+K')
  expect(chordOf(press('?', { shiftKey: true }))).toBe('?')
  expect(chordOf(press('B', { shiftKey: true }))).toBe('Shift+B')
  expect(chordOf(press('л', { code: 'KeyK', ctrlKey: true }))).toBe('Ctrl+K')
  expect(chordOf(press('ö', { code: 'Semicolon' }))).toBe('ö')
  expect(printedKeys('Ctrl+ArrowDown')).toBe('Ctrl ↓')
})
