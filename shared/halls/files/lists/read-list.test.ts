import { strToU8 } from 'fflate'
import { describe, expect, it } from 'vitest'
import { catalogues } from '../../../languages/all'
import { askedIn, problemsIn, rowsIn, tried, zonesIn } from '../../../testing/plan-files'
import { seatCountOf, seatsIn } from '../../plan'
import { boxOf } from '../geometry'
import { csvText } from '../own/write-csv'

const list = (...lines: string[]) => lines.join('\n')
const from1 = (length: number) => Array.from({ length }, (_, n) => n + 1)

describe('a list with a line for each seat', () => {
  const plain = list('Section,Row,Seat,Category', 'Süd,A,1,€ 20', 'Süd,A,2,€ 20', 'Süd,B,1,€ 20')
  const utf16 = (text: string, order: (low: number, high: number) => number[]) =>
    Uint8Array.from([...text].flatMap(letter => order(letter.charCodeAt(0) & 255, letter.charCodeAt(0) >> 8)))

  it.each<[string, string | Uint8Array]>([
    ['with commas', plain],
    ['with semicolons and CRLF', plain.replaceAll(',', ';').replaceAll('\n', '\r\n')],
    ['with tabs and CR alone', plain.replaceAll(',', '\t').replaceAll('\n', '\r')],
    ['with a byte order mark and its separator declared', `\uFEFFsep=~\n${plain.replaceAll(',', '~')}`],
    ['with quotes and spaces', plain.replace(/[^,\n]+/g, ' "$&"')],
    ['in UTF-16', utf16(`\uFEFF${plain}`, (low, high) => [low, high])],
    ['in UTF-16 of the other order, without a mark', utf16(plain, (low, high) => [high, low])],
    ['in Windows-1252', strToU8(plain.replaceAll('€', '\x80'), true)],
    [
      'under a title, with blank lines and sums',
      `Our hall; 2026\n\n${plain.replace('\nSüd,B', '\n,,,\nSubtotal,,2\nSüd,B')}\nTotal,,3,`,
    ],
    ['with its headings repeated', plain.replace('\nSüd,B', '\nSection,Row,Seat,Category\nSüd,B')],
    [
      'in German, in another order',
      list('PLATZ-NR.;preiszone;Reihe;Block', '1,0;€ 20;A;Süd', '2;€ 20;A;Süd', '1;€ 20;B;Süd'),
    ],
    ['with the section written once', plain.replace(/(?<=20\n)Süd/g, '')],
    ['with the section above its seats', list('Row,Seat,Zone', 'Süd', 'A,1,€ 20', 'A,2,€ 20', 'B,1,€ 20')],
  ])('is read %s', (_, file) => {
    const trial = tried(file)
    expect(rowsIn(trial)).toEqual(['Süd A: 1 2', 'Süd B: 1'])
    expect(zonesIn(trial)).toEqual(['€ 20', '€ 20', '€ 20'])
    expect([...trial.rejected, ...problemsIn(trial)]).toEqual([])
  })

  it.each([
    ['1 10 11 2', '1 2 10 11'],
    ['A AA B Z', 'A B Z AA'],
    ['I IX V X', 'I V IX X'],
  ])('sorts the rows %s in natural order', (given, sorted) => {
    const { plan } = tried(list('Row,Seat', ...given.split(' ').map(row => `${row},1`)))
    const inPlan = [...seatsIn(plan)].sort((a, b) => a.seat.y - b.seat.y)
    expect(inPlan.map(({ row }) => row.label).join(' ')).toBe(sorted)
  })

  it('asks once about the gaps and the numbering of all rows', () => {
    const file = list('Row,Seat,Zone', ...['A', 'B'].flatMap(row => [1, 2, 3, 6].map(n => `${row},${n},Z`)))
    expect(askedIn(tried(file))).toEqual(['numbering=from-left×2', 'gaps=leave×2'])
    expect(rowsIn(tried(file))[1]).toBe('Hall B: 1 2 3 | 6')
    expect(rowsIn(tried(file, { gaps: 'close', numbering: 'odd-left' }))[1]).toBe('Hall B: 3 1 2 6')
  })

  it('imports a duplicate seat once, and reports its line', () => {
    const file = list('Row,Seat,Zone', 'A,1,Z', 'A,2,Z', 'a,1,Z')
    expect(tried(file)).toMatchObject({ seats: 2, rejected: [{ line: 4, reason: 'left-out' }] })
    expect(problemsIn(tried(file, { twice: 'keep' }))).toEqual(['doubled-label'])
  })

  it('keeps sectors with the same name apart if their categories restart the seat numbering', () => {
    const file = list(
      'Category,Sector,Row,Number',
      'Rank 1,F,1,1',
      'Rank 1,F,1,2',
      'Rank 2,F,1,1',
      'Rank 2,F,1,2',
    )
    expect(rowsIn(tried(file))).toEqual(['Rank 1 F 1: 1 2', 'Rank 2 F 1: 1 2'])
    expect(rowsIn(tried(file.replaceAll('2,F,1', '2,F,9')))).toEqual(['F 1: 1 2', 'F 9: 1 2'])
    expect(askedIn(tried(file.replaceAll('2,F,1', '2,F,9')))).toContain('shared-name=together×1')
  })

  it('rejects each line that it cannot read, and keeps the others', () => {
    const faulty = [',1', 'B,', 'C,01-Feb', 'D,a very long label', 'E,5-1x']
    const { seats, rejected } = tried(list('Row,Seat', ...faulty, 'F,1'))
    expect(seats).toBe(1)
    expect(rejected.map(({ line, reason }) => `${line} ${reason}`)).toEqual([
      '2 no-row',
      '3 no-seat',
      '4 date',
      '5 too-long',
      '6 not-a-number',
    ])
  })

  it('scales positions to seat widths, and separates two seats in the same position', () => {
    const file = list(
      'Reihe;Platz;x;y',
      'A;1;0,5;2',
      'A;2;1,0;2',
      'A;3;1,5;2',
      'A;4;1,5;2',
      'A;5;4;2',
      'A;6;4,5;2',
    )
    expect(rowsIn(tried(file))).toEqual(['Hall A: 1 2 3 4 | 5 6'])
    expect(askedIn(tried(file))).toContain('same-spot=apart×1')
    expect(problemsIn(tried(file, { 'same-spot': 'keep' }))).toEqual(['same-spot'])
  })

  it('assigns the chosen zone to seats without one', () => {
    const file = list('Section,Row,Seat', 'Stalls,A,1', 'Circle,A,1')
    expect(zonesIn(tried(file))).toEqual(['Standard', 'Standard'])
    expect(zonesIn(tried(file, { 'no-zone': 'by-section' }))).toEqual(['Stalls', 'Circle'])
    expect(problemsIn(tried(file, { 'no-zone': 'none' }))).toEqual(['no-zone'])
  })

  it('keeps the ids of the plan that it replaces', () => {
    const before = tried(plain).plan
    const { plan } = tried(`${plain}\nSüd,B,2,€ 20`, {}, before)
    const idsOf = (of: typeof plan) =>
      [...seatsIn(of)].map(({ section, seat }) => [section.areaId, seat.seatId, seat.zone])
    expect(idsOf(plan).slice(0, 3)).toEqual(idsOf(before))
  })
})

describe('a list with a line for each row or block', () => {
  it('numbers rows when only their length is given', () => {
    const file = list('Row,Seats', 'A-B,4', 'C,2-4', ',11')
    expect(rowsIn(tried(file))).toEqual(['Hall A: 1 2 3 4', 'Hall B: 1 2 3 4', 'Hall C: 2 3 4'])
  })

  it('accepts a list of seats wherever it accepts a range', () => {
    const trial = tried(list('Row,Seats', 'A,"1-2, 4 to 6"', 'B,"1,200"'))
    expect(rowsIn(trial)).toEqual(['Hall A: 1 2 | 4 5 6'])
    expect(trial.rejected).toMatchObject([{ line: 3, reason: 'not-a-number' }])
  })

  it.each(['Seat', 'Seats'])('reads a small section without rows as a box, under %s', heading => {
    const trial = tried(list(`Section,Row,${heading}`, 'Stalls,A,1-2', 'Box 1,,1-4', 'Circle,,1-300'))
    expect(rowsIn(trial).sort()).toEqual(['Box 1 –: 1 2 3 4', 'Stalls A: 1 2'])
    expect(trial.rejected).toMatchObject([{ line: 4, reason: 'no-row' }])
    expect(problemsIn(trial)).toEqual([])
  })

  it('asks whether a quantity without a row means seats, and assumes so for a box', () => {
    const file = list('Section,Row,Seats', 'Box 2,,4', 'Slips,,2')
    expect(tried(file)).toMatchObject({ seats: 4, plan: { standing: [{ name: 'Slips', capacity: 2 }] } })
    expect(tried(file, { standing: 'seats' })).toMatchObject({
      seats: 6,
      rejected: [],
      plan: { standing: [] },
    })
  })

  it('reads a halved quantity as odd or even numbers only, and asks once', () => {
    const file = list('Row,First seat,Last seat,Qty,Zone', 'A,1,5,3,Z', 'A,2,6,3,Z', 'B,1,9,4,Z')
    const trial = tried(file)
    expect(rowsIn(trial)).toEqual(['Hall A: 5 3 1 2 4 6'])
    expect(askedIn(trial)).toEqual(['odd-only=every-other×2', 'numbering=odd-left×1'])
    expect(trial.rejected).toMatchObject([{ line: 4, reason: 'quantity' }])
  })

  it('asks how to fill a range with two odd ends and no quantity', () => {
    const file = list('Reihe;von;bis', 'A;1;5')
    expect(rowsIn(tried(file))).toEqual(['Hall A: 1 2 3 4 5'])
    expect(rowsIn(tried(file, { 'maybe-odd': 'every-other' }))).toEqual(['Hall A: 1 3 5'])
  })

  it.each(Object.entries(catalogues))(
    'reads the template in %s without errors',
    (_, { exportText, format }) => {
      const trial = tried(csvText(exportText.planTemplate.lines, format.decimalMark))
      expect(trial).toMatchObject({ seats: 148, rejected: [], plan: { standing: [{ capacity: 40 }] } })
      expect(problemsIn(trial)).toEqual([])
      expect([...seatsIn(trial.plan)].filter(({ seat }) => seat.companionOf)).toHaveLength(1)
    },
  )

  it.each([
    ['one seat', 'A,1', [1]],
    ['a row of 400', 'A,400', [400]],
    ['a section that is too large, in two parts', '1-60,100', [3_000, 3_000]],
  ])('builds a plan from %s', (_, line, sizes) => {
    const trial = tried(list('Row,Quantity', line))
    expect(trial.plan.sections.map(seatCountOf)).toEqual(sizes)
    expect(problemsIn(trial)).toEqual([])
  })

  it('arranges 65 sectors in front of a stage, without overlaps and in a roughly square layout', () => {
    const lines = from1(65).map(n => `Rank ${Math.ceil(n / 20)},S${n},1-${3 + (n % 7)},${4 + (n % 11) * 2}`)
    const trial = tried(list('Category,Sector,Row,Seats', ...lines))
    const { left, top, right, bottom } = boxOf([...seatsIn(trial.plan)].map(({ seat }) => seat))
    expect(problemsIn(trial)).toEqual([])
    expect((right - left) / (bottom - top)).toBeGreaterThan(1)
    expect((right - left) / (bottom - top)).toBeLessThan(3)
    expect(trial.plan.fixtures[0]?.points.every(([, y]) => y < top)).toBe(true)
  })

  it('places a tier’s left section to the left of its right section', () => {
    const { plan } = tried(list('Block,Reihe,Plätze', 'Rang rechts,1,4', 'Rang links,1,4'))
    const [right, left] = plan.sections.map(({ rows }) => rows[0]?.seats[0])
    expect(left?.y).toBe(right?.y)
    expect(left?.x).toBeLessThan(right?.x ?? -Infinity)
  })
})

it('suggests numbering from the right if every row counts down', () => {
  const trial = tried(list('Row,First seat,Last seat', 'A,4,1', 'B,2,1'))
  expect(rowsIn(trial)).toEqual(['Hall A: 4 3 2 1', 'Hall B: 2 1'])
  expect(askedIn(trial)).toContain('numbering=from-right×2')
})
