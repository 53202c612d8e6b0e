import { appendFile, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import type { Order } from '#shared/orders/order'
import { quietLog } from '../../../tools/testing/log'
import { doneIn, openJournal } from './index'
import { rememberedSales } from './journal-memory'

let folder: string
let path: string
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'box-office-journal-'))
  path = join(folder, 'journal.ndjson')
})
afterEach(() => rm(folder, { recursive: true }))

const order = (orderId: string): Order => ({
  orderId,
  number: 'T01-000001',
  status: 'sold',
  terminalId: 'T01',
  seller: 's',
  sellerName: 'S',
  startedAt: '2026-11-20T12:00:00Z',
  currency: 'EUR',
  lines: [],
  discounts: [],
  fees: [],
  taxes: [],
  totalMinor: 0,
  payments: [],
  refunds: [],
  operations: [],
})

it('remembers unfinished and completed sales', async () => {
  const first = await openJournal(path, quietLog)
  for (const id of ['a', 'b', 'c']) await first.begin({ orderId: id, at: '' })
  await first.ended('a', order('a'))
  await first.ended('b', 'refused')
  await first.close()

  const second = await openJournal(path, quietLog)
  expect([...second.open.keys()]).toEqual(['c'])
  expect(second.sold.get('a')?.number).toBe('T01-000001')
  await second.close()
})

it('remembers a sale’s state after its latest step', async () => {
  const journal = await openJournal(path, quietLog)
  await journal.begin({ orderId: 'a', at: '' })
  await journal.ended('a', order('a'))
  await journal.beginStep({ operationId: 's1', orderId: 'a', at: '' })
  await journal.endedStep('s1', { ...order('a'), status: 'void' })
  await journal.endedStep('s2', { ...order('b'), status: 'void' })
  expect([...journal.sold].map(([id, { status }]) => [id, status])).toEqual([['a', 'void']])
  await journal.close()
})

describe('a journal of many sales', () => {
  const numbered = (n: number) => ({ ...order(`sale-${n}`), number: `T01-${String(n).padStart(6, '0')}` })
  const sales = 2 * rememberedSales + 10

  async function written(): Promise<string[]> {
    const journal = await openJournal(path, quietLog)
    await journal.begin({ orderId: 'left-open', at: '' })
    await journal.beginStep({ operationId: 'step-left-open', orderId: 'a', at: '' })
    await journal.ended('a', { ...order('a'), number: 'T07-000042' })
    for (let from = 1; from <= sales; from += 10) {
      await journal.begin({ orderId: `sale-${from}`, at: '' })
      for (let n = from; n < from + 10; n++) await journal.ended(`sale-${n}`, numbered(n))
    }
    await journal.close()
    return (await readFile(path, 'utf8')).split('\n')
  }

  async function expectWhole(): Promise<void> {
    const journal = await openJournal(path, quietLog)
    await journal.close()
    expect([...journal.open.keys(), ...journal.openSteps.keys()]).toEqual(['left-open', 'step-left-open'])
    expect(['T01', 'T07'].map(till => journal.lastNumbersOf(till).lastOrder)).toEqual([sales, 42])
    expect(journal.sold.size).toBe(rememberedSales)
    expect([...journal.sold.keys()][0]).toBe(`sale-${sales - rememberedSales + 1}`)
  }

  it('opens without reading its old lines, but keeps the entries they left open', async () => {
    const lines = await written()
    await writeFile(path, ['{"v":2,"t":"would stop a start that read it"}', ...lines].join('\n'))
    await expectWhole()
  })

  it('is read from further back if a summary is incomplete', async () => {
    const lines = await written()
    await writeFile(
      path,
      lines.map(line => (line.includes('"summary"') ? line.slice(0, 30) : line)).join('\n'),
    )
    await expectWhole()
  })

  it('keeps every sale, for the comparison after a restore', async () => {
    await written()
    let done = 0
    for await (const _ of doneIn(path)) done++
    expect(done).toBe(sales + 1)
  })
})

it('truncates a line left incomplete by a crash, and continues writing', async () => {
  const first = await openJournal(path, quietLog)
  await first.begin({ orderId: 'a', at: '' })
  await first.close()
  await appendFile(path, '{"t":"begin","orderId":"tor')

  const second = await openJournal(path, quietLog)
  expect([...second.open.keys()]).toEqual(['a'])
  await second.begin({ orderId: 'b', at: '' })
  await second.close()
  const lines = (await readFile(path, 'utf8')).trimEnd().split('\n')
  expect(lines.map(line => (JSON.parse(line) as { orderId: string }).orderId)).toEqual(['a', 'b'])
})

it('skips a line that is not valid JSON and keeps the others', async () => {
  const first = await openJournal(path, quietLog)
  await first.begin({ orderId: 'a', at: '' })
  await first.close()
  await appendFile(path, 'not json\n{"t":"begin","orderId":"b","at":""}\n')
  const second = await openJournal(path, quietLog)
  expect([...second.open.keys()]).toEqual(['a', 'b'])
  await second.close()
})

it('tracks the last numbers that a terminal issued, including on other terminals’ orders', async () => {
  const journal = await openJournal(path, quietLog)
  const payment = { paymentId: 'p', method: 'cash', status: 'captured', amountMinor: 1, at: '' } as const
  const paid = { ...order('a'), payments: [{ ...payment, receipt: 'T01-R000007' }] }
  await journal.ended('a', { ...paid, number: 'T01-000012' })
  await journal.ended('b', order('b'))
  await journal.endedStep('s', { ...paid, number: 'T02-000090' })
  expect(journal.lastNumbersOf('T01')).toEqual({ lastOrder: 12, lastReceipt: 7, lastInvoice: 0 })
  await journal.close()
})

it('remembers the audit trail position from the last sale that recorded one', async () => {
  const first = await openJournal(path, quietLog)
  expect(first.lastMark).toBeUndefined()
  await first.ended('a', order('a'), { lastAudit: 7, auditHash: 'seven' })
  await first.endedStep('b', order('a'), { lastAudit: 8, auditHash: 'eight' })
  await first.ended('c', order('c'))
  await first.close()
  expect((await openJournal(path, quietLog)).lastMark).toEqual({ lastAudit: 8, auditHash: 'eight' })
})

describe('work interrupted in an earlier run', () => {
  const saleSummary = { action: 'sale', eventNames: ['X'], tickets: 2, currency: 'EUR', paid: [], back: [] }
  const step = { orderId: 'a', at: '' }

  it('stays unreported across restarts once it is settled, until a cashier has seen it', async () => {
    const first = await openJournal(path, quietLog)
    for (const id of ['made', 'buried', 'seen'])
      await first.begin({ orderId: id, at: 'noon', deal: saleSummary })
    await first.ended('seen', 'refused')
    await first.beginStep({ ...step, operationId: 'refund', deal: saleSummary })
    await first.beginStep({ ...step, operationId: 'reprint' })
    await first.close()

    const second = await openJournal(path, quietLog)
    expect([...second.untold]).toEqual([])
    await second.ended('made', order('made'))
    await second.ended('buried', 'tombstone')
    await second.endedStep('refund', undefined)
    await second.endedStep('reprint', undefined)
    await second.begin({ orderId: 'new', at: '' })
    await second.ended('new', 'refused')
    const untold = [
      ['made', { orderId: 'made', at: 'noon', deal: saleSummary, isDone: true }],
      ['buried', { orderId: 'buried', at: 'noon', deal: saleSummary, isDone: false }],
      ['refund', { ...step, operationId: 'refund', deal: saleSummary, isDone: false }],
    ]
    expect([...second.untold]).toEqual(untold)
    await second.close()

    const third = await openJournal(path, quietLog)
    expect([...third.untold]).toEqual(untold)
    third.told(['made', 'buried', 'refund'])
    await third.close()

    const fourth = await openJournal(path, quietLog)
    expect([...fourth.untold]).toEqual([])
    expect([...fourth.cutShort]).toEqual(['made', 'buried', 'refund'])
    await fourth.close()
  })

  it('includes the last sale, which may not have been shown, unless the terminal closed normally or moved on', async () => {
    const first = await openJournal(path, quietLog)
    await first.begin({ orderId: 'a', at: '' })
    await first.ended('a', order('a'))
    // The terminal dies: nothing more is written.
    const second = await openJournal(path, quietLog)
    expect([...second.untold.keys()]).toEqual(['a'])
    await second.begin({ orderId: 'b', at: '' })
    await second.ended('b', order('b'))
    await second.close()
    const third = await openJournal(path, quietLog)
    expect([...third.untold.keys()]).toEqual([])
    await third.close()
    await first.close()
  })

  it('excludes the last sale once the next customer has chosen a ticket', async () => {
    const first = await openJournal(path, quietLog)
    await first.begin({ orderId: 'a', at: '' })
    await first.ended('a', order('a'))
    first.writeAhead('b')
    const second = await openJournal(path, quietLog)
    expect([...second.untold.keys()]).toEqual([])
    await second.close()
    await first.close()
  })

  it('is not reported for an order with a pending card, since the cashier is prompted about that', async () => {
    const first = await openJournal(path, quietLog)
    await first.begin({ orderId: 'a', at: '', deal: saleSummary })
    await first.close()
    const second = await openJournal(path, quietLog)
    const card = { paymentId: 'p', method: 'card', status: 'pending', amountMinor: 1, at: '' } as const
    await second.ended('a', { ...order('a'), status: 'paying', payments: [card] })
    expect([...second.untold]).toEqual([])
    await second.close()
  })
})
