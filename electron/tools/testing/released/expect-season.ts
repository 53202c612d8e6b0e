import { expect } from 'vitest'
import type { TerminalClient } from '#shared/contract/index'
import { firstOf } from '../foyer'
import type { Season } from './sell-season'

/** Checks that everything created by `sellSeason` is still present. @param page a page with an admin signed in */
export async function expectSeason(page: TerminalClient, { packageId, orderId, eventId, oldCode }: Season) {
  expect(await page.seasons.subscribers({ packageId })).toMatchObject({
    subscribers: [{ name: 'Cora', orderId, state: 'new' }],
    figures: { sold: 1, salesMinor: 70_00 },
  })
  expect(await page.orders.get({ orderId })).toMatchObject({ note: 'Comes by taxi' })
  expect((await firstOf(page.waiting.list({ eventId }))).wishes).toMatchObject([{ name: 'Cora', count: 20 }])
  expect((await page.orders.find({ of: { by: 'text', text: oldCode } })).rows).toMatchObject([
    { buyer: { name: 'Dov Marsh' }, totalMinor: 10_00 },
  ])
}
