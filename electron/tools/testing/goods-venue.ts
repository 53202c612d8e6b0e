import { newId } from '#shared/base/ids'
import type { MerchandiseItem } from '#shared/codes/goods-contract'
import type { TerminalClient } from '#shared/contract/index'
import type { ShiftReportSection } from '#shared/drawers/report'
import type { ShiftMark } from '#shared/drawers/shift-mark'
import type { Order } from '#shared/orders/order'
import { put } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { type DrawerTill, openShift, startDrawerVenue } from './drawer-venue'
import { newSale, seats } from './terminal'

export const programme: MerchandiseItem = {
  articleId: 'programme',
  name: 'Programme',
  priceMinor: 4_50,
  currency: 'EUR',
  tax: { name: 'VAT 19 %', basisPoints: 1_900 },
}

export const aProgramme = {
  kind: 'article',
  articleId: programme.articleId,
  priceMinor: programme.priceMinor,
} as const
export const aGift = (code: string, priceMinor: number) => ({ kind: 'gift', code, priceMinor }) as const

/** The ids of a new step on an order. */
export const stepOn = ({ orderId }: Pick<Order, 'orderId'>) => ({ orderId, operationId: newId() })

type GoodsVenue = Awaited<ReturnType<typeof startDrawerVenue>> &
  Omit<DrawerTill, 'app'> & {
    shift: ShiftMark
    /** The running totals of a shift. Defaults to the first shift. */
    figures(shift?: ShiftMark): Promise<ShiftReportSection | undefined>
  }

/** A venue that sells programmes and whose ticket prices include 7% tax. Its only till has an open shift with a float of 100. */
export async function startGoodsVenue({ isRaised = true } = {}): Promise<GoodsVenue> {
  const venue = await startDrawerVenue({ isRaised })
  const { selling } = keyspace.config
  const tax = { name: 'VAT 7 %', basisPoints: 700 }
  await venue.keys.txn({
    compare: [],
    success: [put(selling.key(), selling.encode({ holdTtlMs: 60_000, tax }))],
  })
  const { manager, cashier } = await venue.start()
  await manager.codes.setArticle({ operationId: newId(), article: programme })
  // Once the till shows this shift, it has also received all earlier writes.
  const shift = await openShift(manager, 1, 100_00)
  const figures = async (of = shift) =>
    (await manager.drawers.interim({ operationId: newId(), shift: of })).report.sections[0]
  return { ...venue, manager, cashier, shift, figures }
}

/** Holds seats at 40.00 each. */
export async function holdSeats(page: TerminalClient, ...slots: number[]) {
  const sale = newSale()
  await page.selling.hold({ ...sale, wanted: seats(...slots) })
  return sale
}
