import { strFromU8, unzipSync } from 'fflate'
import { describe, expect, it } from 'vitest'
import writeWorkbook from 'write-excel-file/universal'
import { catalogues } from '../languages/all'
import { type ExportableReport, sheetOf } from './report-sheet'

const told: ExportableReport = {
  name: 'by-event',
  rows: [],
  books: catalogues.en,
  currency: 'EUR',
  timeZone: 'Europe/Dublin',
  when: 'Today, Fri 20 Nov',
  revision: 1_284_907,
  at: '2026-11-20T18:42:09.000Z',
}

/** Reads the file as a spreadsheet would, returning each cell's stored value and format. */
async function opened(report: ExportableReport) {
  const file = await writeWorkbook([sheetOf(report)]).toBlob()
  const parts = unzipSync(new Uint8Array(await file.arrayBuffer()))
  const xml = (path: string) => strFromU8(parts[path] ?? new Uint8Array())
  const [styles, sheet] = [xml('xl/styles.xml'), xml('xl/worksheets/sheet1.xml')]
  const plain = (text = '') =>
    text.replace(/&(quot|amp|lt|gt|apos);/g, (_, name: string) => entities[name] ?? '')
  const texts = [...xml('xl/sharedStrings.xml').matchAll(/<t[^>]*>([^<]*)<\/t>/g)].map(([, t]) => plain(t))
  const formats = new Map(
    [...styles.matchAll(/<numFmt numFmtId="(\d+)" formatCode="([^"]*)"/g)].map(([, id, code]) => [
      id,
      plain(code),
    ]),
  )
  const [, looks = ''] = /<cellXfs[^>]*>(.*)<\/cellXfs>/.exec(styles) ?? []
  const formatOf = [...looks.matchAll(/<xf ([^>]*)>/g)].map(([, look = '']) =>
    formats.get(/numFmtId="(\d+)"/.exec(look)?.[1]),
  )
  const cells = new Map(
    [...sheet.matchAll(/<c ([^>]*)>(.*?)<\/c>/g)].map(([, attributes = '', inner = '']) => {
      const of = (name: string) => new RegExp(`\\b${name}="([^"]*)"`).exec(attributes)?.[1]
      const value = /<v>([^<]*)<\/v>/.exec(inner)?.[1]
      return [
        of('r'),
        {
          value: of('t') === 's' ? texts[Number(value)] : Number(value),
          format: formatOf[Number(of('s'))],
          isFormula: inner.includes('<f>'),
        },
      ]
    }),
  )
  return { cells, sheet, styles }
}
const entities: Record<string, string> = { quot: '"', amp: '&', lt: '<', gt: '>', apos: "'" }

const row = ['ferry', 'Ferry', '2026-07-20T18:30:00.000Z', 'Theatre', 3, 9_050, -1_000, 0, 8_050, 0.5]

describe('a report as a sheet', () => {
  it('has figures that can be added up, in the format of their currency', async () => {
    const { cells } = await opened({ ...told, rows: [row] })
    const money = '[$€]#,##0.00;-[$€]#,##0.00'
    expect(cells.get('D5')).toMatchObject({ value: 3, format: '#,##0' })
    expect(cells.get('E5')).toMatchObject({ value: 90.5, format: money })
    expect(cells.get('F5')).toMatchObject({ value: -10, format: money })
    expect(cells.get('I5')).toMatchObject({ value: 0.5, format: '0.0%' })
    expect(['A6', 'H6'].map(cell => cells.get(cell)?.value)).toEqual(['Total', 80.5])
    const yen = await opened({ ...told, currency: 'JPY', rows: [row] })
    expect(yen.cells.get('E5')).toMatchObject({ value: 9_050, format: '[$¥]#,##0;-[$¥]#,##0' })
  })

  it('stores days and times as dates in the venue’s local time', async () => {
    const { cells } = await opened({ ...told, rows: [row] })
    // 2026-07-20 19:30, expressed in days since 1899-12-30.
    expect(cells.get('B5')).toMatchObject({ value: 46_223 + 19.5 / 24, format: 'yyyy-mm-dd hh:mm' })
    const days = await opened({ ...told, name: 'by-day', rows: [['2026-07-20', 1, 0, 0, 0]] })
    expect(days.cells.get('A5')).toMatchObject({ value: 46_223, format: 'yyyy-mm-dd' })
  })

  it.each(['=1+1', '+49 30', '-2 for 1', '@home', '<b>&"'])('keeps %j as text', async name => {
    const { cells } = await opened({ ...told, name: 'by-event-type', rows: [[name, 1, 0, 0, 0]] })
    expect(cells.get('A5')).toEqual({ value: name, format: '@', isFormula: false })
  })

  it('describes the report above its rows, and freezes the column headings', async () => {
    const { cells, sheet } = await opened({ ...told, rows: [row] })
    expect(cells.get('A1')?.value).toBe('Which dates earn most?')
    expect(cells.get('A2')?.value).toBe('Today, Fri 20 Nov · As of 2026-11-20 18:42')
    expect(cells.get('A4')?.value).toBe('Event')
    expect(sheet).toMatch(/<pane [^>]*ySplit="4"[^>]*state="frozen"/)
  })
})
