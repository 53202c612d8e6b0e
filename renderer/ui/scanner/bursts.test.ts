import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { keysOf, type ScannerKey } from '#shared/testing/scanner'
import { type BurstVerdict, createBursts, stalledStart } from './bursts'

/**
 * Presses `keys`, each after the given gap. In the result, `typed` lists the keys that reach the screen, in order, and
 * `scans` lists the codes of each scan. Long pauses are reported just as the page's timer would report them.
 */
function hear(keys: readonly ScannerKey[], gapsMs: readonly number[] | number) {
  const bursts = createBursts()
  const typed: string[] = []
  const scans: string[][] = []
  const waiting: string[] = []
  const settle = (verdict: BurstVerdict | undefined) => {
    if (verdict === 'typed') typed.push(...waiting)
    else if (verdict) scans.push(verdict.codes.map(code => code.map(({ key }) => key).join('')))
    if (verdict) waiting.length = 0
  }
  let timeStamp = 0
  for (const [n, key] of keys.entries()) {
    const gapMs = typeof gapsMs === 'number' ? gapsMs : (gapsMs[n] ?? 0)
    if (gapMs > bursts.patienceMs()) settle(bursts.quiet())
    timeStamp += gapMs
    const { verdict, waits } = bursts.press({ ...key, metaKey: false, repeat: false, timeStamp })
    settle(verdict)
    ;(waits ? waiting : typed).push(key.key)
  }
  settle(bursts.quiet())
  return { typed, scans }
}

const code = 'T01-000123'
const heard = { typed: [], scans: [[code]] }
const even = (count: number, gapMs: number) => Array<number>(count).fill(gapMs)
const named = (key: string, more?: Partial<ScannerKey>) => ({
  key,
  code: key,
  shiftKey: false,
  ctrlKey: false,
  altKey: false,
  ...more,
})

describe('a scanner', () => {
  it.each([2, 12])('that stalls before key %i is still read in full', stallsAt => {
    const bursts = createBursts()
    for (const [n, key] of keysOf(`${code}${code}\r`).entries())
      bursts.press({ ...key, metaKey: false, repeat: false, timeStamp: n * 5 + (n < stallsAt ? 0 : 300) })
    expect(bursts.quiet()).toMatchObject({ withStalls: [...code, ...code].map(key => ({ key })) })
  })

  it.each([
    ['AI', 'AI'],
    ['Ai', ''],
    ['50', ''],
  ])('whose burst follows %s is taken to have typed "%s" into the field', (before, left) => {
    const withStalls = keysOf(before + code).map(key => ({
      ...key,
      metaKey: false,
      repeat: false,
      timeStamp: 0,
    }))
    expect(stalledStart({ codes: [withStalls.slice(2)], withStalls, isEnded: true })).toBe(left)
  })

  it('at 5 to 30 ms per character is read as one code, and neither its digits nor its Enter reach the sale', () => {
    fc.assert(
      fc.property(fc.array(fc.integer({ min: 5, max: 30 }), { minLength: 11, maxLength: 11 }), gapsMs => {
        expect(hear(keysOf(`${code}\r`), gapsMs)).toEqual(heard)
      }),
    )
  })

  it.each(['\r', '\t', '\n', '\r\n', '\r\r', '\t\r', ''])('may end with %j, which is swallowed', end => {
    expect(hear(keysOf(code + end), 10)).toEqual(heard)
  })

  it('may send its line feed as the down arrow', () => {
    expect(hear([...keysOf(`${code}\r`), named('ArrowDown')], 10)).toEqual(heard)
  })

  it('is detected straight after typed digits, which still count as typed', () => {
    const gaps = [0, 110, 90, ...even(10, 12)]
    expect(hear(keysOf(`50${code}\r`), gaps)).toEqual({ ...heard, typed: ['5', '0'] })
  })

  it('does not swallow a later Enter from the cashier', () => {
    expect(hear(keysOf(`${code}\r`), [...even(10, 20), 400]).typed).toEqual(['Enter'])
    expect(hear(keysOf(`${code}\r\r`), [...even(11, 20), 60]).typed).toEqual(['Enter'])
  })

  it('may stall in the middle of a code', () => {
    expect(hear(keysOf(`${code}\r`), [...even(6, 10), 150, ...even(4, 10)])).toEqual(heard)
  })

  it('is read in full when a busy computer delivers the rest of its code after the timeout', () => {
    const bursts = createBursts()
    const strokes = keysOf(`${code}\r`).map((key, n) => ({
      ...key,
      metaKey: false,
      repeat: false,
      timeStamp: n * 3,
    }))
    for (const stroke of strokes.slice(0, -3)) bursts.press(stroke)
    bursts.quiet()
    for (const stroke of strokes.slice(-3)) bursts.press(stroke)
    const characters = strokes.filter(({ key }) => key.length === 1)
    expect(bursts.quiet()).toEqual({ codes: [characters], isEnded: true })
  })

  it('presses Shift and AltGr, which do not end its code', () => {
    const keys = [
      named('Control', { ctrlKey: true }),
      ...keysOf(`]Q1${code}\r`, { setTo: 'german', computer: 'german' }),
    ]
    expect(hear(keys.toSpliced(4, 0, named('Shift')), 8).scans).toEqual([[`]Q1${code}`]])
  })

  it('separates a product’s fields with a control key, which is not treated as a shortcut', () => {
    expect(hear(keysOf('10ABC123\x1d17261231\r'), 8)).toEqual({ typed: [], scans: [['10ABC12317261231']] })
  })

  it.each(['T01-0\r', 'T01\r', 'T01-0', '4711\r'])('that sends only %j does not trigger a sale', part => {
    expect(hear(keysOf(part), 10)).toEqual({ typed: [], scans: [[part.trim()]] })
  })

  it('yields one scan for codes sent together, and two for codes sent separately', () => {
    const keys = keysOf(`${code}\rT01-000124\r`)
    expect(hear(keys, 10).scans).toEqual([[code, 'T01-000124']])
    expect(hear(keys, [...even(11, 10), 300, ...even(10, 10)]).scans).toEqual([[code], ['T01-000124']])
  })
})

describe('a person', () => {
  it('typing fifteen keys a second is never mistaken for a scanner, however even or uneven the rhythm', () => {
    const key = fc.constantFrom(...'0123456789.,AB')
    // Fifteen keys a second on average, each up to 40 % early or late.
    const gap = fc.integer({ min: 40, max: 94 })
    fc.assert(
      fc.property(fc.array(fc.tuple(key, gap), { minLength: 1, maxLength: 40 }), presses => {
        const keys = keysOf(`${presses.map(([own]) => own).join('')}\r`)
        const gaps = [...presses.map(([, gapMs]) => gapMs), 67]
        expect(hear(keys, gaps)).toEqual({ typed: keys.map(key => key.key), scans: [] })
      }),
    )
  })

  it('who hits a few keys at once is treated as typing them in order', () => {
    expect(hear([...keysOf('43'), named('F2')], 3)).toEqual({ typed: ['4', '3', 'F2'], scans: [] })
    expect(hear(keysOf('500\r'), 2)).toEqual({ typed: ['5', '0', '0', 'Enter'], scans: [] })
  })

  it.each([...keysOf(' \t\r\n'), named('1', { altKey: true })])('can press $code without any delay', key => {
    expect(createBursts().press({ ...key, metaKey: false, repeat: false, timeStamp: 0 }).waits).toBe(false)
  })
})
