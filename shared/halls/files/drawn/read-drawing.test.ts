import { strToU8, zipSync } from 'fflate'
import { describe, expect, it } from 'vitest'
import { askedIn, problemsIn, rowsIn, tried, zonesIn } from '../../../testing/plan-files'

const drawn = (...lines: string[]) => lines.join('\n')
const zipped = (files: Record<string, string>) =>
  zipSync(Object.fromEntries(Object.entries(files).map(([path, text]) => [path, strToU8(text)])))

describe('a hall drawn in cells', () => {
  const expected = ['Hall A: 3 1 | 2 4', 'Hall B: 5 3 1 | 2 4 6']

  it.each([
    ['with letters before its rows', drawn('A,,3,1,,2,4', 'B,5,3,1,,2,4,6')],
    ['as pasted, with letters at both ends', drawn('\tA\t3\t1\t\t2\t4\tA', 'B\t5\t3\t1\t\t2\t4\t6\tB')],
    ['with letters in its aisle', drawn(',3,1,A,2,4', '5,3,1,B,2,4,6')],
    ['with the row in each cell', drawn(';A3;A1;;A2;A4', 'B5;B3;B1;;B2;B4;B6')],
    [
      'with a title, a stage, sums and a legend',
      drawn(
        'Spring 2026',
        ',,,STAGE',
        'Row A,,3,1,,2,4,,,4',
        'Row B,5,3,1,,2,4,6,,6',
        'Total,10',
        'x,blocked',
      ),
    ],
    ['without row labels', drawn(',3,1,,2,4', '5,3,1,,2,4,6')],
  ])('is read %s', (_, file) => {
    const trial = tried(file)
    expect(rowsIn(trial)).toEqual(expected)
    expect([...trial.rejected, ...problemsIn(trial)]).toEqual([])
  })

  it('distinguishes row numbers from seat numbers', () => {
    expect(rowsIn(tried(drawn('1,1,2,3,4', '2,1,2,3,4', '3,1,2,3,4')))[2]).toBe('Hall 3: 1 2 3 4')
    expect(rowsIn(tried(drawn('1,2,3,4,5', '6,7,8,9,10')))[1]).toBe('Hall B: 6 7 8 9 10')
  })

  it('takes sections from the names above and between its rows', () => {
    const file = drawn(',Left,,,Right', 'A,1,2,,1,2', '', ',Balkon', 'A,1,2,3,4')
    expect(rowsIn(tried(file))).toEqual(['Left A: 1 2', 'Right A: 1 2', 'Balkon A: 1 2 3 4'])
  })

  it('letters its rows from the stage, and numbers crosses according to the user’s answer', () => {
    const trial = tried(drawn('1,2,3,4,5', 'x,x,,x,x', ',x,,x', ',Bühne'), { numbering: 'odd-left' })
    expect(rowsIn(trial)).toEqual(['Hall B: 3 1 | 2 4', 'Hall A: 1 | 2'])
    expect(trial.plan.fixtures).toMatchObject([{ kind: 'stage' }])
  })

  it.each(['X', '#REF!'])('rejects %s among numbers', value => {
    expect(tried(drawn(`A,${value},2,3,4`, 'B,1,2,3,4')).rejected).toEqual([
      { line: 1, reason: 'not-a-seat', value },
    ])
  })

  it.each([
    drawn('aa__aa', 'bbb_bb'),
    drawn('[', "  'aa__aa',", "  'bbb_bb'", ']'),
    drawn('A aa__aa', 'B: bbb_bb'),
  ])('is read from the text %j, with a zone for each letter', file => {
    const trial = tried(file)
    expect(rowsIn(trial)).toEqual(['Hall A: 1 2 | 3 4', 'Hall B: 1 2 3 | 4 5'])
    expect(zonesIn(trial).join('')).toBe('aaaabbbbb')
  })
})

describe('a workbook', () => {
  const xlsx = (...sheets: [name: string, rows: string][]) =>
    zipped({
      'xl/workbook.xml': `<workbook><sheets>${sheets.map(([name], n) => `<sheet name="${name}" r:id="r${n}"/>`).join('')}</sheets></workbook>`,
      'xl/_rels/workbook.xml.rels': `<Relationships>${sheets.map((_, n) => `<Relationship Id="r${n}" Target="worksheets/${n}.xml"/>`).join('')}</Relationships>`,
      'xl/sharedStrings.xml': '<sst><si><t>A</t></si><si><r><t>Ro</t></r><r><t>w</t></r></si></sst>',
      'xl/styles.xml': `<styleSheet><fills><fill/><fill><patternFill><fgColor rgb="FFCC0000"/></patternFill></fill></fills>
        <cellXfs><xf fillId="0"/><xf fillId="1"/><xf numFmtId="16"/></cellXfs></styleSheet>`,
      ...Object.fromEntries(
        sheets.map(([, rows], n) => [
          `xl/worksheets/${n}.xml`,
          `<worksheet><sheetData>${rows}</sheetData></worksheet>`,
        ]),
      ),
    })
  const rowA =
    '<row r="3"><c r="B3" t="s"><v>0</v></c><c r="C3"><v>1</v></c><c><v>2</v></c><c r="F3" s="1"><v>3</v></c></row>'

  it('from Excel has a section for each sheet and a zone for each colour', () => {
    const file = xlsx(['Stalls', rowA], ['Circle', rowA])
    const trial = tried(file)
    expect(rowsIn(trial)).toEqual(['Stalls A: 1 2 | 3', 'Circle A: 1 2 | 3'])
    expect(askedIn(trial)).toEqual(['sheets=all×2', 'colours=zones×2'])
    expect(trial.plan.zones).toMatchObject([
      { name: 'Category 1' },
      { name: 'Category 2', colour: '#CC0000' },
    ])
    expect(tried(file, { sheets: 'first' }).seats).toBe(3)
  })

  it('from Excel does not have its dates mistaken for seats', () => {
    const headings = '<row><c t="s"><v>1</v></c><c t="inlineStr"><is><t>Seat</t></is></c></row>'
    const { rejected } = tried(
      xlsx(['List', `${headings}<row><c t="s"><v>0</v></c><c s="2"><v>46357</v></c></row>`]),
    )
    expect(rejected).toEqual([{ line: 2, reason: 'date', value: '2026-12-01' }])
  })

  it('in OpenDocument format has its repeated cells and rows expanded, except the million blank ones', () => {
    const cell = (text: string, times = 1) =>
      `<table:table-cell table:number-columns-repeated="${times}"><text:p>${text}</text:p></table:table-cell>`
    const row = (times: number, cells: string) =>
      `<table:table-row table:number-rows-repeated="${times}">${cells}${cell('', 16_000)}</table:table-row>`
    const table = row(2, cell('x', 2) + cell('') + cell('x', 3)) + row(1_048_000, '')
    const file = zipped({
      'content.xml': `<office:document-content><table:table>${table}</table:table></office:document-content>`,
    })
    expect(rowsIn(tried(file))).toEqual(['Hall A: 1 2 | 3 4 5', 'Hall B: 1 2 | 3 4 5'])
  })
})
