import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { Section } from '../halls/venue'
import { part } from '../testing/seated-hall'
import { strandedSeat } from './stranding'

const kinds = { W: 'wheelchair', w: 'wheelchair', c: 'companion', v: 'restricted-view' } as const

/**
 * Judges a drawing with one string for each row, and returns the stranded seat as `row.position`. `.` is available, `#`
 * taken, `o` newly chosen, `k` kept in the basket and `g` given up. `b` is in another zone, `v` has a restricted view, `w`
 * is a wheelchair space (`W` if chosen), `c` a companion seat, and a blank is an aisle.
 */
function judged(drawing: string[], isTable = false): string | undefined {
  const marks: string[] = []
  const rows = drawing.map((row, y) => ({
    label: String(y),
    isTable,
    seats: [...row].flatMap((mark, x) => {
      if (mark === ' ') return []
      const kind = kinds[mark as keyof typeof kinds] ?? 'seat'
      return { slot: marks.push(mark) - 1, label: String(x), x, y, zone: mark === 'b' ? 'B' : 'A', kind }
    }),
  }))
  const section: Section = { venueId: 'house', sectionId: 'hall', version: 1, name: 'Hall', rows }
  const slots = (wanted: string) => marks.flatMap((mark, slot) => (wanted.includes(mark) ? slot : []))
  const places = (wanted: string) => slots(wanted).map(slot => ({ areaId: 'hall', slot }))
  const choice = { chosen: places('okW'), held: places('kg'), zones: ['A'] }
  const stranded = strandedSeat([part(section, new Set(slots('#')))], choice)
  return stranded && `${stranded.row}.${stranded.seat.label}`
}

describe('stranding a single seat', () => {
  it.each([
    ['at the end of a row', ['.oo...'], '0.0'],
    ['beside a taken seat', ['...oo.#'], '0.5'],
    ['inside the party', ['o.o...'], '0.1'],
    ['at an aisle', ['.... .oo..'], '0.5'],
    ['beside a wheelchair space', ['wc.oo..'], '0.2'],
    ['if another row has room', ['oo.#', '##..'], '0.2'],
    ['for a split party that can move along its row', ['.oo..', 'ooooo'], '0.0'],
    ['by giving up the middle seat', ['kgk...'], '0.1'],
  ])('is refused %s', (_, drawing, seat) => expect(judged(drawing)).toBe(seat))

  it.each([
    ['pairs remain', ['..oo..']],
    ['the single seat is across an aisle', ['..oo .']],
    ['the gap was there before', ['.#oo..']],
    ['every choice leaves one', ['oo.#', '#...']],
    ['the only other pair is in another zone', ['oo.#', '##bb']],
    ['the only other pair has a restricted view', ['oo.#', '##vv']],
    ['the only other pair is for a wheelchair user', ['oo.#', '##wc']],
    ['the only other pair spans an aisle', ['oo.#', '###. .###']],
    ['only part of the party could move', ['oo.#', 'oo##', '##..']],
    ['the party has a wheelchair', ['Wo.#', '....']],
    ['somebody else left the gap beside the basket', ['#.kko...']],
    ['a seat is given up and any other would leave a gap too', ['#kkg#', '.....']],
  ])('is allowed if %s', (_, drawing) => expect(judged(drawing)).toBeUndefined())

  it('knows that a table has no ends', () => {
    expect(judged(['.oo..'], true)).toBeUndefined()
    expect(judged(['.o.o.'], true)).toBe('0.2')
  })

  it('refuses adjacent seats exactly when they leave a new single seat and other seats would not', () => {
    const row = fc.string({ unit: fc.constantFrom('.', '.', '#'), minLength: 4, maxLength: 9 })
    fc.assert(
      fc.property(
        fc.array(row, { minLength: 1, maxLength: 3 }),
        fc.integer({ min: 1, max: 4 }),
        (rows, n) => {
          const text = rows.join('|')
          const choices = [...text].flatMap((_, at) =>
            text.startsWith('.'.repeat(n), at) ? text.slice(0, at) + 'o'.repeat(n) + text.slice(at + n) : [],
          )
          const strands = (choice: string) => /(?<!\.)\.o|o\.(?!\.)/.test(choice)
          for (const choice of choices)
            expect(judged(choice.split('|')) !== undefined).toBe(strands(choice) && !choices.every(strands))
        },
      ),
    )
  })
})
