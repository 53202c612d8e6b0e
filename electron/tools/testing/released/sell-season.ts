/** The data in release fixtures from 0.11.0 onwards: a package, a note, a donation, a waiting list and imported lists. */
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { newId } from '#shared/base/ids'
import type { TerminalClient } from '#shared/contract/index'
import type { App } from '../../../application/startup'
import type { Connection } from '../../../cluster/etcd/model'
import { answerOf } from '../cli'
import { until } from '../computers/until'
import { datesOf, openDates, openPackage } from '../season-venue'
import { cash } from '../terminal'

export type Season = Awaited<ReturnType<typeof sellSeason>>

async function importLists(app: App, lists: readonly (readonly string[])[]): Promise<void> {
  const folder = await mkdtemp(join(tmpdir(), 'box-office-lists-'))
  for (const [n, lines] of lists.entries()) {
    const path = join(folder, `${n}.csv`)
    await writeFile(path, lines.join('\n'))
    const { status, out, err } = await answerOf(['import', path, '--endpoints', (await app.endpoints).join()])
    if (status !== 0) throw new Error([...out, ...err].join('\n'))
  }
  await rm(folder, { recursive: true })
}

/** @param page a page with an admin signed in, on a till that can take cash, in a venue with the performance `Reading` */
export async function sellSeason(app: App, page: TerminalClient, keys: Connection) {
  const [packageId, eventIds, username] = ['winter', datesOf('winter', 2), newId()]
  const [eventId = ''] = eventIds
  await page.customers.create({ username, name: 'Cora', email: 'cora@example.org' })
  await openDates(keys, eventIds)
  await until('the till knows the dates', () => page.seasons.zones({ eventIds }))
  const { sell, requestOf } = await openPackage(page, packageId, eventIds)
  const { orderId } = await sell(requestOf(0), { buyer: username, isOnCard: true })
  await page.orders.setNote({ operationId: newId(), orderId, note: 'Comes by taxi', seen: '' })
  // The party is too large for the hall, so the waiting-list entry never receives an offer.
  await page.waiting.enter({ operationId: newId(), eventId, username, count: 20 })
  const goods = [{ kind: 'donation', priceMinor: 5_00 } as const]
  await page.selling.sellGoods({ orderId: newId(), goods, currency: 'EUR', payments: cash(5_00) })
  await importLists(app, [
    ['Name,Email', 'Dov Marsh,dov@example.org'],
    ['Order,Barcode,Email,Event,Row,Seat,Price', 'K1,770001,dov@example.org,Reading,1,4,10'],
  ])
  return { packageId, orderId, eventId, oldCode: '770001' }
}
