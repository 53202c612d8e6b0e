import { z } from 'zod'
import { create } from 'zustand'
import { id, newId } from '#shared/base/ids'
import { type Language, language } from '#shared/base/language'
import type { TicketLine } from '#shared/orders/order'
import { isSamePlace } from '#shared/orders/order-rules'
import type { SaleTerms } from '#shared/selling/charges'
import { type Collector, collector } from '#shared/selling/collector'
import { type Undo, undone } from './after-sale/undone'
import { devicePayment, lastWord } from './payment/device-payment'
import { attempt, type CurrentSale, type LastSale, lastSale, openSale } from './payment/sale'
import { type GoodsItem, piece } from './rules/goods'
import { type PickedTickets, picked } from './rules/picks'
import type { PlaceId } from './rules/places'

/** A place that is being held or dropped. It stays pending until the basket's feed shows the change. */
export interface PlaceRequest extends PlaceId {
  doing: 'hold' | 'drop'
  answered: boolean
}

/** This page's current sale. The page generates the ids; a basket's contents come from the terminal's feed. */
export interface TillState {
  /** The basket this page opened; undefined while nothing is held. */
  basketId: string | undefined
  /** The id of this sale's order, reused for every retry. */
  orderId: string | undefined
  picks: readonly PickedTickets[]
  goods: readonly GoodsItem[]
  asked: readonly PlaceRequest[]
  /** The number of holds, drops and releases in flight. The total is uncertain until they complete. */
  underWay: number
  sale: CurrentSale
  lastSale: LastSale | undefined
  /** This customer's voucher codes, in the order in which they apply. */
  vouchers: readonly string[]
  /** The order's buyer; a walk-up sale needs none. */
  buyer:
    | { username: string; name: string; accessNeeds?: string | undefined; taxExemption?: string | undefined }
    | undefined
  /** The language of this customer's tickets, if it differs from the venue's. */
  language: Language | undefined
  /** Set if the customer pays now, and the tickets are collected later. */
  collector: Collector | undefined
  /** Set if the customer is on the telephone, which can change the fees. */
  isByPhone: boolean | undefined
  /** The undo of the last sale, pending or done. */
  undo: Undo | undefined
}

export const emptyTill: TillState = {
  basketId: undefined,
  orderId: undefined,
  picks: [],
  goods: [],
  asked: [],
  underWay: 0,
  sale: openSale,
  lastSale: undefined,
  vouchers: [],
  buyer: undefined,
  language: undefined,
  collector: undefined,
  isByPhone: undefined,
  undo: undefined,
}

/** The state that survives a page reload. */
const remembered = z.object({
  basketId: id.optional(),
  orderId: id.optional(),
  picks: z.array(picked),
  goods: z.array(piece).default([]),
  pending: attempt.optional(),
  notSold: attempt.optional(),
  lastSale: lastSale.optional(),
  vouchers: z.array(id).default([]),
  buyer: z
    .object({
      username: z.string(),
      name: z.string(),
      accessNeeds: z.string().optional(),
      taxExemption: z.string().optional(),
    })
    .optional(),
  language: language.optional(),
  collector: collector.optional(),
  isByPhone: z.boolean().optional(),
  device: devicePayment.optional(),
  word: lastWord.optional(),
  undo: undone.optional(),
})

export type TillMemory = Pick<Storage, 'getItem' | 'setItem'>

const storageName = 'ticketcd.till'

/**
 * Creates a till store. It writes every change to `memory` synchronously, so a sale is stored before its request is sent.
 * If the page reloads during a payment, the sale's response is treated as lost.
 */
export function createTillStore(memory: TillMemory) {
  const store = create<TillState>(() => recall(memory))
  store.subscribe(state => {
    const text = JSON.stringify(toRemember(state))
    // Most changes affect nothing that is stored, and every write is a message to another process.
    if (text !== memory.getItem(storageName)) memory.setItem(storageName, text)
  })
  return store
}
export type TillStore = ReturnType<typeof createTillStore>

function toRemember(state: TillState): z.input<typeof remembered> {
  const { basketId, orderId, picks, goods, lastSale, vouchers, buyer, language, collector, isByPhone, undo } =
    state
  const kept = {
    basketId,
    orderId,
    picks: [...picks],
    goods: [...goods],
    lastSale,
    vouchers: [...vouchers],
    buyer,
    language,
    collector,
    isByPhone,
    ...moneyOf(state),
  }
  // An unconfirmed undo is not stored: after a reload the cashier starts it again.
  return undo && undo.is !== 'asking' ? { ...kept, undo } : kept
}

function moneyOf({ sale }: TillState): Partial<z.input<typeof remembered>> {
  switch (sale.step) {
    case 'open':
    // The exchange has its own store.
    case 'exchanging':
      return {}
    case 'not-sold':
      return { notSold: sale.attempt }
    case 'device':
      return { device: sale.payment }
    case 'settling':
      return { device: sale.payment, word: sale.word }
    default:
      return { pending: sale.attempt }
  }
}

function recall(memory: TillMemory): TillState {
  const kept = recalled(memory, storageName, remembered)
  if (!kept) return emptyTill
  const {
    basketId,
    orderId,
    picks,
    goods,
    lastSale,
    vouchers,
    buyer,
    language,
    collector,
    isByPhone,
    undo,
    ...money
  } = kept
  return {
    ...emptyTill,
    basketId,
    orderId,
    picks,
    goods,
    lastSale,
    vouchers,
    buyer,
    language,
    collector,
    isByPhone,
    undo,
    sale: saleOf(money),
  }
}

function saleOf({
  pending,
  notSold,
  device,
  word,
}: Pick<z.infer<typeof remembered>, 'pending' | 'notSold' | 'device' | 'word'>): CurrentSale {
  if (pending) return { step: 'checking', attempt: pending }
  if (device)
    return word
      ? { step: 'settling', payment: device, word }
      : { step: 'device', payment: device, is: 'unanswered' }
  return notSold ? { step: 'not-sold', attempt: notSold } : openSale
}

/** The ids of this page's sale, generated if it has none yet. */
export function saleIds(till: TillStore): { basketId: string; orderId: string } {
  const { basketId = newId(), orderId = newId() } = till.getState()
  till.setState({ basketId, orderId })
  return { basketId, orderId }
}

/** The requests in `asked` that are still in flight, or that the basket's feed does not show yet. */
export function stillAsked(asked: readonly PlaceRequest[], lines: readonly TicketLine[]): PlaceRequest[] {
  return asked.filter(request => {
    const held = lines.some(line => isSamePlace(line, request))
    return !request.answered || (request.doing === 'hold' ? !held : held)
  })
}

/** What decides this sale's fees and taxes. The terminal works them out again. */
export const termsOf = ({ buyer, isByPhone }: Pick<TillState, 'buyer' | 'isByPhone'>): SaleTerms => ({
  channel: isByPhone ? 'phone' : 'counter',
  taxExemption: buyer?.taxExemption,
})

/** Whether a customer's tickets or goods are at this till. */
export function isTillInUse({ basketId, picks, goods }: TillState): boolean {
  return basketId !== undefined || picks.length + goods.length > 0
}

/** The state that a till resets after each customer. */
export const nextCustomer = {
  basketId: undefined,
  orderId: undefined,
  picks: [],
  goods: [],
  asked: [],
  vouchers: [],
  buyer: undefined,
  language: undefined,
  collector: undefined,
  isByPhone: undefined,
}

/** A stored value that this version cannot parse is dropped. This is safe because the terminal settles its own orders. */
export function recalled<S extends z.ZodType>(
  memory: TillMemory,
  name: string,
  schema: S,
): z.output<S> | undefined {
  try {
    return schema.parse(JSON.parse(memory.getItem(name) ?? ''))
  } catch {
    return undefined
  }
}
