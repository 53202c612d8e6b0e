import { newId } from '#shared/base/ids'
import type { TerminalClient } from '#shared/contract/index'
import type { Order } from '#shared/orders/order'
import type { SeasonRequest } from '#shared/seasons/contract'
import type { PackageTerms } from '#shared/seasons/package'
import type { Connection } from '../../cluster/etcd/model'
import { hallTicket, openHall } from './hall'
import { cash, newSale } from './terminal'

/** An adult ticket costs 30.00 on each date, and a child ticket 15.00. */
export const packagePrices = [
  { zone: 'Stalls', priceType: 'adult', priceName: 'Adult', priceMinor: 70_00 },
  { zone: 'Stalls', priceType: 'child', priceName: 'Child', priceMinor: 40_00 },
]

export const datesOf = (season: string, count = 3) =>
  Array.from({ length: count }, (_, n) => `${season}-${n + 1}`)

/** Puts each date on sale in its own hall. The halls have identical seat labels. */
export async function openDates(
  keys: Connection,
  eventIds: readonly string[],
  rows = 3,
  seats = 6,
): Promise<void> {
  for (const eventId of eventIds) await openHall(keys, { eventId, rows, blocks: [seats] })
}

/** Creates a package of these dates. @returns helpers for selling it */
export async function openPackage(
  page: TerminalClient,
  packageId: string,
  eventIds: string[],
  more: Partial<PackageTerms> = {},
) {
  const terms = { name: packageId, currency: 'EUR', eventIds, prices: packagePrices, isOnSale: true, ...more }
  await page.seasons.set({ operationId: newId(), packageId, wanted: terms })
  const requestOf = (slot?: number, priceTypes = ['adult']): SeasonRequest => ({
    packageId,
    eventIds,
    priceTypes,
    ...(slot !== undefined && { at: { areaId: hallTicket.areaId, slot } }),
  })
  return {
    terms,
    requestOf,
    async invoice(request: SeasonRequest, buyer: string): Promise<Order> {
      const sale = newSale()
      await page.seasons.hold({ ...request, ...sale, isOnCard: false })
      const to = { name: buyer, street: 'Rua Nova 1', postalCode: '1000-001', city: 'Lisbon', country: 'PT' }
      const dueAt = new Date(Date.now() + 86_400_000).toISOString()
      return (await page.selling.invoice({ ...sale, buyer, to, dueAt })).order
    },
    async sell(
      request: SeasonRequest,
      { buyer, isOnCard = false }: { buyer?: string; isOnCard?: boolean } = {},
    ): Promise<Order> {
      const sale = newSale()
      const { totalMinor } = await page.seasons.hold({ ...request, ...sale, isOnCard })
      return (await page.selling.commit({ ...sale, buyer, payments: cash(totalMinor) })).order
    },
  }
}

/** Holds one seat for one date. */
export async function holdSingle(page: TerminalClient, eventId: string, slot: number) {
  const { areaId, ticketType } = hallTicket
  const sale = newSale()
  await page.selling.hold({
    ...sale,
    wanted: [{ pick: 'slot', eventId, areaId, slot, ticketType, priceType: 'adult' }],
  })
  return sale
}
