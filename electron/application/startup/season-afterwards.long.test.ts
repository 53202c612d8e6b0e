import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import type { ImportEntry } from '#shared/imports/entries'
import { bringInParts } from '#shared/imports/in-parts'
import { booksOf, step } from '../../tools/testing/restored-trade'
import { dayMs, missingAt, startRestoringVenue, untilRecovered } from '../../tools/testing/restoring-venue'
import { datesOf, holdSingle, openDates, openPackage } from '../../tools/testing/season-venue'
import { cash } from '../../tools/testing/terminal'

const [old, next] = [datesOf('old'), datesOf('next')]

const entries = [0, 1].map(
  (slot): ImportEntry<'tickets'> => ({
    order: {
      key: `K${slot}`,
      number: `K${slot}`,
      buyer: { name: `Guest ${slot}`, email: `guest${slot}@example.org` },
    },
    performance: 'old-1',
    state: 'paid',
    currency: 'EUR',
    tickets: [{ areaId: 'stalls', slot, code: `OLD-000${slot}`, priceMinor: 20_00 }],
  }),
)

it('recovers imported orders, season tickets, renewals and donations after restoring an earlier backup', async () => {
  await using venue = await startRestoringVenue()
  await openDates(venue.keys, [...old, ...next])
  const till = await venue.start('north')
  const { page } = till
  const morning = await venue.backUp()

  const imported = () =>
    bringInParts(
      { kind: 'tickets', entries },
      { bring: part => page.imports.bring(part), fileName: 'old.csv', isTrial: false, goesOn: () => true },
    )
  await imported()
  const orderWith = async (text: string) =>
    (await page.orders.find({ of: { by: 'text', text } })).rows[0]?.orderId ?? ''
  const places = [{ eventId: 'old-1', areaId: 'stalls', slot: 1 }]
  await page.orders.refund({
    ...step(),
    orderId: await orderWith('K1'),
    places,
    amountMinor: 20_00,
    to: { method: 'donation' },
  })
  const { username: buyer } = await page.customers.create({ username: newId(), name: 'Ada Quill' })
  const last = await openPackage(page, 'old', old)
  await last.sell(last.requestOf(8), { buyer, isOnCard: true })
  await openPackage(page, 'next', next, { follows: 'old' })
  const renew = () =>
    page.seasons.renew({ packageId: 'next', until: new Date(venue.clock.now() + dayMs).toISOString() })
  await renew()
  const goods = [{ kind: 'donation' as const, priceMinor: 5_00 }]
  await page.selling.commit({ ...(await holdSingle(page, 'old-2', 0)), goods, payments: cash(35_00) })
  // A background job queues the refund email, and may do so before or after the restore.
  const withoutMail = async () =>
    Object.entries(await booksOf(venue)).filter(([key]) => !/^(mail:|outbox:|config:outbox$)/.test(key))
  const books = await withoutMail()

  await venue.restore(morning)
  await expect
    .poll(() => missingAt(till), untilRecovered)
    .toMatchObject({ tills: [], sales: [], conflicts: [] })
  expect(await withoutMail()).toEqual(books)
  expect((await page.codes.recognise({ readings: ['OLD-0000'] })).known).toMatchObject({ kind: 'ticket' })
  expect((await imported()).fates).toEqual(['same', 'kept'])
  expect(await renew()).toMatchObject({ held: 0 })
  expect((await page.seasons.subscribers({ packageId: 'next' })).figures).toMatchObject({
    waiting: 1,
    lost: 0,
  })
})
