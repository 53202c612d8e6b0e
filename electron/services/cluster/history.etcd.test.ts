import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import type { HistoryPoint } from '#shared/cluster/contract'
import { withPoints } from '#shared/cluster/history'
import { startApp } from '../../tools/testing/app'
import { cash, newSale, seats } from '../../tools/testing/terminal'
import { openSmallVenue, smallVenue } from '../../tools/testing/venue'
import { workerCluster } from '../../tools/testing/worker-cluster'

it('counts the sales made before a page asks for the history, and then streams new ones', async () => {
  const cluster = await workerCluster()
  const namespace = cluster.freshNamespace()
  await openSmallVenue(cluster.connection(namespace))
  await using running = await startApp(cluster, { namespace })
  const page = running.page()
  await page.session.setUp({
    operationId: newId(),
    name: 'Ines',
    username: 'ines',
    password: 'a long password',
  })
  const sell = async (seat: number) => {
    const sale = newSale()
    await page.selling.hold({ ...sale, wanted: seats(seat) })
    await page.selling.commit({ ...sale, payments: cash(smallVenue.hall.adultMinor) })
  }
  await sell(1)

  let history: HistoryPoint[] = []
  const totals = new Set<number>()
  for await (const { points } of await page.cluster.history()) {
    history = withPoints(history, points)
    const total = history.reduce((sum, { sales }) => sum + sales, 0)
    if (total === 1 && !totals.has(1)) await sell(2)
    totals.add(total)
    if (total > 1) break
  }
  expect([...totals].slice(-2)).toEqual([1, 2])
})
