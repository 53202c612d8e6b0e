import { strToU8, zipSync } from 'fflate'
import { describe, expect, it } from 'vitest'
import { askedIn, examplesIn, kindsIn, problemsIn, rowsIn, tried, zonesIn } from '../../testing/plan-files'
import { faultsOf, openQuestionsOf, unreadIn } from './trial'

describe('a list', () => {
  const column = (heading: string, ...values: string[]) =>
    [`Row;Seat;${heading}`, ...values.map((value, n) => `A;${n + 1};${value}`)].join('\n')

  it('asks about each unclear seat type, and suggests one where it can', () => {
    const file = column('Type', 'W/C', 'RV', 'Disabled', 'Standard', 'Sofa', 'no wheelchair')
    const trial = tried(file)
    expect(kindsIn(trial)).toEqual(['wheelchair', 'restricted-view', 'wheelchair', 'seat', 'seat', 'seat'])
    expect(trial.questions.flatMap(({ about }) => about ?? [])).toEqual([
      'W/C',
      'RV',
      'Disabled',
      'Sofa',
      'no wheelchair',
    ])
    expect(openQuestionsOf(trial)).toHaveLength(2)
    const answered = tried(file, { 'kind:w/c': 'no-seat', 'kind:sofa': 'zone', kind: 'seat' })
    expect([answered.seats, zonesIn(answered)[3], openQuestionsOf(answered)]).toEqual([5, 'Sofa', []])
  })

  it('asks about notes that hint at a seat type, and reads seats joined by &', () => {
    const file = column('Notes', 'Wheelchair space', 'Companion', 'Restricted view - rig', 'squeaks')
    const trial = tried(`${file}\nB;1-2 & 4;`)
    expect(kindsIn(trial).slice(0, 4)).toEqual(['wheelchair', 'companion', 'restricted-view', 'seat'])
    expect(trial.questions.flatMap(({ about }) => about ?? [])).toHaveLength(3)
    expect([examplesIn(trial, 'unread-text'), trial.seats]).toEqual([['squeaks'], 7])
  })

  it('reads yes/no columns, and reports any other values in them', () => {
    const trial = tried(
      [
        'Row;Seat;Band;Wheelchair;Companion;Restricted view;House seat;Notes',
        'A;1;B;Y;N;;;',
        'A;2;B;no;x;;;',
        'A;3;A;;;TRUE;;pillar',
        'A;4;A;;;rail;yes;',
        'B;1-2;A;1;;;;',
      ].join('\n'),
    )
    expect(kindsIn(trial)).toEqual(['wheelchair', 'companion', 'restricted-view', 'seat', 'seat', 'seat'])
    const [, , behindPillar, held] = trial.plan.sections[0]?.rows[0]?.seats ?? []
    expect([behindPillar?.viewNote, held?.heldFor, zonesIn(trial)]).toEqual([
      'pillar',
      'house',
      [...'BBAAAA'],
    ])
    expect([examplesIn(trial, 'unread-text'), examplesIn(trial, 'unread-columns')]).toEqual([
      ['rail', '1'],
      undefined,
    ])
  })

  it('merges different spellings of a price into one zone, but not different currencies', () => {
    const file = column('Price', '£25.00', '£25', '25', '25.00', '12,5', '12.50 GBP')
    expect(new Set(zonesIn(tried(file)))).toEqual(new Set(['£25.00', '12,5']))
    expect(examplesIn(tried(file), 'spellings')?.[0]).toBe('£25.00 = £25 = 25')
    expect(tried(file, { spellings: 'different' }).plan.zones).toHaveLength(5)
    expect(zonesIn(tried(column('Price', '£25', '€25')))).toEqual(['£25', '€25'])
    expect(rowsIn(tried(column('Section', 'Stalls', 'Stalls.')))).toEqual(['Stalls A: 1 2'])
  })

  it.each(['A,#DIV/0!,Z', 'A,n/a,Z', '#REF!,2,Z', 'n/a,2,Z', 'A,2,#N/A', 'A,aisle,Z', 'A,2.5,Z'])(
    'does not read %s as a seat',
    line => {
      const trial = tried(`Row,Seat,Zone\nA,1,Z\n${line}`)
      expect([trial.seats, faultsOf(trial)]).toMatchObject([1, [{ line: 3 }]])
    },
  )

  it('reads several ranges in a cell', () => {
    expect(rowsIn(tried('Row;Seat\nA;1-2, 4-5'))).toEqual(['Hall A: 1 2 | 4 5'])
  })

  it('keeps AA and BB in front, and asks', () => {
    const file = 'Row,Seat\nAA,1\nBB,1\nA,1\nB,1\nC,1'
    const fromStage = (answers = {}) =>
      tried(file, answers).plan.sections[0]?.rows.map(row => `${row.label}@${row.seats[0]?.y}`)
    expect(askedIn(tried(file))).toContain('row-order=file×1')
    expect(fromStage()).toEqual(['AA@0', 'BB@1.25', 'A@2.5', 'B@3.75', 'C@5'])
    expect(fromStage({ 'row-order': 'counted' })?.[0]).toBe('A@0')
  })

  it('reports all unused text', () => {
    const trial = tried('Our hall\nRow,Seat,Zone,Price,Note\nA,1,Z,£9,wobbly,ask Tom\nTotal,1\nRow Z is gone')
    expect(examplesIn(trial, 'unread-text')).toEqual([
      'Our hall',
      'ask Tom',
      'Total 1',
      'Row Z is gone',
      '£9',
      'wobbly',
    ])
    expect([unreadIn(trial), unreadIn(tried(column('Zone', 'Z')))]).toEqual([6, 0])
  })
})

describe('a drawing', () => {
  it.each([
    [
      'beside the first row',
      ',,,,,STALLS\nBOX A,,,A,1,2,,3,4,A,,BOX B\n1,2,,B,1,2,,3,4,B,,1,2\n3,4,,C,1,2,,3,4,C,,3,4',
    ],
    [
      'in one line with the stalls',
      'BOX A,,,STALLS,,,,,,,BOX B\n1,2,,A,1,2,,3,4,,1,2\n3,4,,B,1,2,,3,4,,3,4\n,,,C,1,2,,3,4',
    ],
    [
      'above the stalls',
      'BOX A,,,,,,,,,,BOX B\n1,2,,,STALLS,,,,,,1,2\n3,4,,A,1,2,,3,4,,3,4\n,,,B,1,2,,3,4\n,,,C,1,2,,3,4',
    ],
    [
      'next to the labels of the rows',
      ',,,STALLS\nBOX A,,A,1,2,,3,4,A,BOX B\n1,2,B,1,2,,3,4,B,1,2\n3,4,C,1,2,,3,4,C,3,4',
    ],
  ])('creates sections for boxes whose names are %s', (_, file) => {
    const trial = tried(`,,,,,STAGE\n${file}`)
    expect(rowsIn(trial)).toEqual([
      ...['A', 'B', 'C'].map(row => `STALLS ${row}: 1 2 | 3 4`),
      ...['A', 'B'].flatMap(box => [`BOX ${box} A: 1 2`, `BOX ${box} B: 3 4`]),
    ])
    expect([unreadIn(trial), problemsIn(trial)]).toEqual([0, []])
  })

  it('keeps separate rows for named blocks that are side by side', () => {
    expect(rowsIn(tried(',Slips,,,,Stalls\nX,1,2,,A,1,2,3\nY,1,2,,B,1,2,3'))).toEqual([
      'Stalls A: 1 2 3',
      'Stalls B: 1 2 3',
      'Slips X: 1 2',
      'Slips Y: 1 2',
    ])
  })

  it('keeps a short block at the side out of the rows beside it', () => {
    const file = 'Slips,,,Stalls\n1,2,,F,1,2,3,4,5\n,,,G,1,2,3,4,5'
    expect(rowsIn(tried(file))).toEqual(['Stalls F: 1 2 3 4 5', 'Stalls G: 1 2 3 4 5', 'Slips A: 1 2'])
  })

  it('rejects a word at the end of a row', () => {
    expect(faultsOf(tried('A,1,2,3,W/C\nB,1,2,3,4'))).toMatchObject([{ value: 'W/C' }])
  })

  /** A workbook in which `~y` makes a cell gold, and `~g` green. */
  function painted(text: string) {
    const styles = Object.entries({ y: '#FFD966', g: '#A9D18E' }).map(
      ([name, colour]) => `<style style:name="${name}"><cell fo:background-color="${colour}"/></style>`,
    )
    const cell = ([value, style]: string[]) =>
      `<table-cell table:style-name="${style}"><p>${value}</p></table-cell>`
    const rows = text.split('\n').map(
      line =>
        `<table-row>${line
          .split(';')
          .map(one => cell(one.split('~')))
          .join('')}</table-row>`,
    )
    const content = `<content><automatic-styles>${styles.join('')}</automatic-styles><table>${rows.join('')}</table></content>`
    return zipSync({ 'content.xml': strToU8(content) })
  }

  it.each([
    'Key\n~g;Wheelchair\n~y;Premium £28',
    'Key:;Wheelchair~g;Premium £28~y',
    'Key: green = Wheelchair, gold = Premium £28',
    'grün;Wheelchair\ngelb~y;Premium £28',
  ])('reads the legend %j', key => {
    const trial = tried(painted(`;Stalls~y\nA;1~y;2~y;3~g\n${key}`))
    expect(examplesIn(trial, 'colours')).toEqual(['yellow: Premium £28', 'green: Wheelchair'])
    expect(kindsIn(trial)).toEqual(['seat', 'seat', 'wheelchair'])
    expect([rowsIn(trial), unreadIn(trial)]).toEqual([['Stalls A: 1 2 3'], 0])
  })

  it('reads a legend of marks', () => {
    expect(kindsIn(tried('Row A,x,x,w\nw = Wheelchair'))).toEqual(['seat', 'seat', 'wheelchair'])
  })

  it('draws pillars and a sound desk, and reports unused words', () => {
    const trial = tried('A,1,2,Pillar,4,5,,wobbly\n,,Sound desk\nB,1,2,3,4,5\nAsk Tom')
    expect(rowsIn(trial)).toEqual(['Hall A: 1 2 | 4 5', 'Hall B: 1 2 3 4 5'])
    expect(trial.plan.fixtures.map(({ label }) => label)).toEqual(['Pillar', 'Sound desk'])
    expect(examplesIn(trial, 'unread-text')).toEqual(['wobbly', 'Ask Tom'])
  })
})

it('reports SVG text that is not in the plan', () => {
  const svg =
    '<svg><circle cx="0" cy="0" r="4"/><circle cx="10" cy="0" r="4"/><text>A</text><text>Red: press</text></svg>'
  expect(examplesIn(tried(svg), 'unread-text')).toEqual(['Red: press'])
})
