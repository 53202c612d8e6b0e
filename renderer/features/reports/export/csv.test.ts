import { expect, it } from 'vitest'
import { catalogues } from '#shared/languages/all'
import { sheetOf } from '#shared/reports/report-sheet'
import { columnsOf, reportNames } from '#shared/reports/reports'
import { daysOf } from '../rules/days'
import { csvOf } from './csv'
import { fileNameOf } from './file-name'

const told = {
  books: catalogues.en,
  currency: 'EUR',
  timeZone: 'Europe/Dublin',
  businessDayStartsAt: '04:00',
}
const linesOf = (csv: string) => csv.replace('\uFEFF', '').trimEnd().split('\r\n')

it('writes amounts as plain numbers, and times in the venue’s time zone', () => {
  const row = ['ferry', 'Ferry', '2026-07-20T18:30:00.000Z', 'Theatre', 3, 9_050, -1_000, 0, 8_050, 0.5]
  expect(linesOf(csvOf('by-event', [row], told))).toEqual([
    'Event id,Event,Performance,Type,Tickets,Taken (EUR),Given back (EUR),Due back (EUR),Net sales (EUR),House sold',
    'ferry,Ferry,2026-07-20 19:30,Theatre,3,90.50,-10.00,0.00,80.50,0.5',
    'Total,,,,3,90.50,-10.00,0.00,80.50,',
  ])
})

it.each(['=1+1', '+49 30', '-2 for 1', '@home', '\tTab'])(
  'exports %j as text, never as a spreadsheet formula',
  name => {
    const [, line] = linesOf(csvOf('by-event-type', [[name, 1, 0, 0, 0, 0]], told))
    expect(line).toBe(`'${name},1,0.00,0.00,0.00,0.00`)
  },
)

it('keeps a name’s commas, quotes and line breaks within its field', () => {
  const [, line] = linesOf(csvOf('by-event-type', [['Song, "Dance"', 1, 0, 0, 0, 0]], told))
  expect(line).toBe('"Song, ""Dance""",1,0.00,0.00,0.00,0.00')
})

it('marks a cancelled date in an extra final column', () => {
  const rows = ['on', 'off'].map(id => [id, id, null, '', 1, 0, 0, 0, 0, 0])
  const csv = csvOf('by-event', rows, { ...told, isCancelled: ([id]) => id === 'off' })
  expect(
    linesOf(csv)
      .slice(1)
      .map(line => line.split(',')[10]),
  ).toEqual(['', 'Cancelled', ''])
})

it('names the file after the report’s question and days', () => {
  const days = { from: '2026-11-14', until: '2026-11-20' }
  expect(fileNameOf({ name: 'by-event', days, readOn: '2026-11-21' }, 'csv')).toBe(
    'report-which-dates-earn-most_2026-11-14_2026-11-20.csv',
  )
  expect(
    fileNameOf({ name: 'by-event', days: daysOf('everything', days.until), readOn: '2026-11-21' }, 'csv'),
  ).toBe('report-which-dates-earn-most_all-until_2026-11-20.csv')
  expect(fileNameOf({ name: 'occupancy', days: undefined, readOn: '2026-11-21' }, 'png')).toBe(
    'report-how-full-will-each-house-be_2026-11-21.png',
  )
})

it('writes semicolons, decimal commas and German dates for a German venue', () => {
  const row = [
    'ferry',
    'Fähre; spät',
    '2026-07-20T18:30:00.000Z',
    'Tanz, neu',
    3,
    123_450,
    -1_000,
    0,
    122_450,
    0.5,
  ]
  expect(linesOf(csvOf('by-event', [row], { ...told, books: catalogues.de }))).toEqual([
    'Veranstaltungs-ID;Veranstaltung;Vorstellung;Sparte;Tickets;Einnahmen (EUR);Erstattet (EUR);Zu erstatten (EUR);Erlös (EUR);Auslastung',
    'ferry;"Fähre; spät";20.07.2026 19:30;Tanz, neu;3;1234,50;-10,00;0,00;1224,50;0,5',
    'Summe;;;;3;1234,50;-10,00;0,00;1224,50;',
  ])
})

it('exports a name starting with = as text in every column of every report, in both CSV and spreadsheet formats', () => {
  for (const name of reportNames) {
    const rows = [columnsOf(name).map(({ kind }) => (kind === 'text' ? '=1+1' : null))]
    expect(csvOf(name, rows, told), name).not.toMatch(/(^|,)"?=/m)
    const { data } = sheetOf({ ...told, name, rows, when: '', revision: 1, at: '2026-11-20T12:00:00Z' })
    for (const cell of data[4]?.filter(Boolean) ?? [])
      expect(cell, name).toEqual({ value: '=1+1', type: String, format: '@' })
  }
})
