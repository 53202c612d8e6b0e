import { expect, it } from 'vitest'
import { inWords, pressesOf } from './press'

it('parses presses both in its own output format and as a person would type them', () => {
  const words =
    'F1 Ctrl+Enter · “Mary O’Hara” Esc · till-2: Shift+F1 scan:T01-000001 click:40,55 node-dies Page↓ · till-1: +'
  expect(inWords(pressesOf(words))).toBe(words)
  expect(pressesOf('F1 . "x y" Escape')).toEqual([
    { at: 0, does: { key: 'F1' }, waits: true },
    { at: 0, does: { type: 'x y' }, waits: false },
    { at: 0, does: { key: 'Escape' }, waits: false },
  ])
})
