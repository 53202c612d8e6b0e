import { beforeEach, expect, vi } from 'vitest'
import { newId } from '#shared/base/ids'
import { checkFigures } from '../../checks/report-check'
import { allUnder } from '../../cluster/etcd/all-under'
import { put } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { type Importing, startImporting } from './importing'
import { quietLog } from './log'
import { openDates } from './season-venue'

const dates = ['play', 'gala', 'next-1', 'next-2']
const dayMs = 86_400_000

/** Gives each test in the calling file a venue whose performances are named after their ids. `play` starts in a few hours. */
export function ticketImportsForEachTest(
  answerOf: Parameters<typeof startImporting>[0],
  take: (venue: Importing) => void,
) {
  let venue: Importing
  beforeEach(async () => {
    venue = await startImporting(answerOf, async keys => {
      await openDates(keys, dates)
      for (const [n, kv] of (await allUnder(keys, keyspace.event.prefix())).entries()) {
        const event = keyspace.event.read(kv)
        const start = new Date(Date.now() + (event.eventId === 'play' ? 0.1 : 9 + n) * dayMs).toISOString()
        const named = keyspace.event.encode({ ...event, name: event.eventId, start })
        if (dates.includes(event.eventId)) await keys.txn({ compare: [], success: [put(kv.key, named)] })
      }
    })
    take(venue)
    return venue.close
  })

  async function orderWith(text: string) {
    const { orders } = venue.foyer.staff
    const { rows } = await orders.find({ of: { by: 'text', text } })
    expect(rows, text).toHaveLength(1)
    return orders.get({ orderId: rows[0]?.orderId ?? '' })
  }

  async function verdictOn(code: string, scanId = newId()) {
    const { door } = venue.foyer.staff
    await vi.waitFor(() => door.open({ eventId: 'play', admitsSales: false }), 10_000)
    // Retry, because unlike an API call, a door scan waits only 50 ms for the cluster.
    return vi.waitFor(async () => {
      const { verdicts } = await door.scan({ scanId, way: 'in', readings: [code] })
      if (code !== 'nonsense')
        expect(verdicts[0]?.doubt ?? verdicts[0]?.result).not.toMatch(/^(unreadable|paid|left|gone)$/)
      return verdicts[0]
    }, 10_000)
  }
  const scan = async (code: string, scanId?: string) => (await verdictOn(code, scanId))?.result

  const agreesWithReportCheck = async () =>
    expect((await checkFigures(venue.foyer.keys, quietLog)).differences).toEqual([])

  return { orderWith, scan, verdictOn, agreesWithReportCheck }
}
