import { expect, it } from 'vitest'
import { catalogues } from '../languages/all'
import { accountsOf } from './accounts'
import { type AccountingFileLayout, bookFiles } from './book-files'

const chart = { numbers: accountsOf({ tickets: '=200' }), titles: { tickets: '=Sales' }, noTaxName: '' }
const sales = (day: string, count = 1) => [
  [day, 'card', null, count * 12_00, 'sale', null, 0, null],
  ...Array.from({ length: count }, () => [day, 'tickets', 2_000, -12_00, 'sale', '=1+1', -2_00, null]),
]
const filesOf = (
  layout: AccountingFileLayout,
  rows = sales('2027-01-02'),
  books = catalogues.en,
  currency = 'GBP',
) => bookFiles(layout, rows, { chart, currency, books }).files.map(({ csv }) => csv.trimEnd().split('\r\n'))

it('gives Xero net amounts at a zero rate, with the tax on separate lines', () => {
  expect(filesOf('xero')[0]).toEqual([
    '*Narration,*Date,Description,*AccountCode,*TaxRate,*Amount',
    'Box office BO-20270102-GBP,02 Jan 2027,Sale,1300,No VAT,12.00',
    "Box office BO-20270102-GBP,02 Jan 2027,Sale: =1+1,'=200,No VAT,-10.00",
    'Box office BO-20270102-GBP,02 Jan 2027,Tax at 20 %,2600,No VAT,-2.00',
  ])
})

it('gives QuickBooks names, debits and credits, with commas and decimal points even for German accounts', () => {
  expect(filesOf('quickbooks', undefined, catalogues.de)[0]).toEqual([
    'JournalNo,JournalDate,AccountName,Debits,Credits,Description,Name',
    'BO-20270102-GBP,01/02/2027,Kartenzahlungen,12.00,,Verkauf,',
    "BO-20270102-GBP,01/02/2027,'=Sales,,10.00,Verkauf: =1+1,",
    'BO-20270102-GBP,01/02/2027,Umsatzsteuer,,2.00,Steuer zu 20 %,',
  ])
})

it('names the rate where one account has several in a journal', () => {
  const rows = [...sales('2027-01-02'), ['2027-01-02', 'tickets', 0, -5_00, 'sale', '=1+1', 0, null]]
  expect(filesOf('xero', rows)[0]?.map(line => line.split(',')[2])).toEqual([
    'Description',
    'Sale',
    'Sale: =1+1 (20 %)',
    'Sale: =1+1 (0 %)',
    'Tax at 20 %',
  ])
})

it('writes net, tax and gross with the currency’s decimal places', () => {
  expect(filesOf('journal', undefined, undefined, 'JPY')[0]?.[2]).toBe(
    "BO-20270102-JPY,2027-01-02,'=200,'=Sales,Sale: =1+1,20,-1000,-200,-1200",
  )
})

it('keeps each file balanced and within the program’s limit, even if a single day exceeds it', () => {
  const rows = [...sales('2026-12-30', 297), ...sales('2026-12-31', 700), ...sales('2027-01-01')]
  const files = filesOf('xero', rows)
  const sumOf = (lines: string[]) => lines.reduce((sum, line) => sum + Number(line.split(',')[5]), 0)
  expect(files.map(lines => [lines.length, sumOf(lines.slice(1))])).toEqual([
    [300, 0],
    [300, 0],
    [300, 0],
    [111, 0],
  ])
  expect(sumOf(files.flat().filter(line => line.includes(',2300,')))).toBe(0)
  expect(filesOf('quickbooks', rows).map(lines => lines.length)).toEqual([300, 706])
})

it('names the files after their period, even if its first and last days have no lines', () => {
  const period = { from: '2027-01-01', until: '2027-01-31' }
  const { stem } = bookFiles('xero', [], { chart, currency: 'EUR', books: catalogues.en }, period)
  expect(stem).toBe('bookings_2027-01-01_2027-01-31_EUR_xero')
})
