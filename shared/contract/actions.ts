import { z } from 'zod'
import { paymentMethod } from '../domain/order'
import { printerSettings } from '../domain/printer'
import { role } from '../domain/roles'
import { drawerRules } from '../drawer/shift'
import { basketEnd } from '../errors/refusals'
import { voucherSettings } from './codes'
import { article } from './goods'
import { newTicketType } from './make-events'
import { houseSettings, sellingSettings } from './settings'

/*
 * Everything that the audit trail records: each action with the shape of its detail. A record is never changed or
 * deleted, so a detail names people by their username and never by their name.
 */

const text = z.string()
const number = z.number()
const nothing = z.object({})
const named = z.object({ name: text })
const fromTo = <S extends z.ZodType>(value: S) => z.object({ from: value, to: value })

/** The engine adds these to every record about an order. The record that makes the order has no `operationId`. */
const onOrder = z.object({ number: text, operationId: text, approvedBy: text }).partial()
const money = onOrder.extend({ amountMinor: number, currency: text })
/** Who reported the outcome of a card payment. */
const lastWord = z.object({ by: z.enum(['device', 'supervisor']), reason: text.optional() })
const sale = onOrder.extend({
  totalMinor: number,
  currency: text,
  tickets: number,
  invoice: text.optional(),
  lastWord: lastWord.optional(),
  insteadOf: paymentMethod.optional(),
})
const cardEnded = money.extend({ lastWord })
const paymentEnded = onOrder.extend({ outcome: text, lastWord })
const letGo = onOrder.extend({ why: text })
const ofCancelledEvent = onOrder.extend({ eventId: text, tickets: number })

const orderActions = {
  sale,
  'payment-begun': sale,
  reservation: sale,
  'invoice-issued': sale,
  deposit: onOrder.extend({ restMinor: number, currency: text, lastWord: lastWord.optional() }),
  'card-charged': sale,
  'card-replaced': sale,
  'card-asked': money,
  'card-not-charged': cardEnded,
  'card-refund-due': cardEnded,
  'payment-not-charged': paymentEnded,
  'payment-refund-due': paymentEnded,
  refund: money.extend({ tickets: number, method: paymentMethod.optional(), eventId: text.optional() }),
  void: money,
  'paid-back': money,
  exchange: onOrder.extend({ differenceMinor: number, currency: text, from: number, to: number }),
  swap: onOrder.extend({ with: text, place: text, other: text }),
  'payment-corrected': onOrder.extend({ paymentId: text, from: paymentMethod, to: paymentMethod }),
  'tendered-corrected': money.extend({
    paymentId: text,
    fromMinor: number,
    toMinor: number,
    reason: text.optional(),
  }),
  reprint: onOrder.extend({ tickets: number, issues: z.array(number.optional()) }),
  'invoice-cancelled': onOrder.extend({ invoice: text, reason: text }),
  'reservation-extended': onOrder.extend({ until: text }),
  'reservation-let-go': letGo,
  'reservation-expired': letGo,
  'reservation-cancelled': ofCancelledEvent,
  'reservation-lessened': ofCancelledEvent.extend({ totalMinor: number, currency: text }),
  'brought-back': onOrder,
  'seats-moved': onOrder.extend({ eventId: text, tickets: number }),
}

const repriced = z.object({
  operationId: text,
  reason: text,
  approvedBy: text,
  places: number,
  currency: text,
  fromMinor: number,
  toMinor: number,
})
/** `byName` is written at level 1 only: tills up to release 0.3.0 need it to tell their cashier who took the basket. */
export const basketEnded = z.object({ how: basketEnd, byName: text.optional(), terminalId: text })
const basketMoved = basketEnded.extend({ basketId: text, places: number })
/** `places` has the slots of each area, such as `0–19 25`. */
const ofPlaces = z.object({ operationId: text.optional(), count: number, places: z.record(text, text) })
const block = z.object({ kind: text, reason: text, releaseAt: text.nullish() })

const placeActions = {
  'price-changed': repriced,
  comp: repriced,
  'price-restored': repriced,
  'basket-put-aside': basketMoved,
  'basket-recalled': basketMoved,
  'basket-handed-over': basketMoved,
  'basket-taken-over': basketMoved,
  'basket-moved': basketMoved,
  /** Without `how`, a part of the basket is left. */
  'basket-freed': basketEnded.partial({ how: true }).extend({ places: number }),
  blocked: ofPlaces.extend(block.shape),
  'block-changed': ofPlaces.extend(block.partial().shape),
  unblocked: ofPlaces,
  'block-ran-out': ofPlaces,
  'unblocked-into-basket': z.object({ operationId: text, places: z.array(text) }),
  /** Only the demonstration house has this one. */
  block: block.extend({ areaId: text, row: text, seats: z.array(number) }),
}

const price = named.extend({ priceType: text, priceMinor: number })

const eventActions = {
  'event-created': named.extend({ start: text, areas: number, ticketTypes: number }),
  /** One entry for each changed field. */
  'event-edited': nothing.catchall(fromTo(z.unknown())),
  'event-state-set': z.object({ state: text }),
  'event-cancelled': named.extend({ operationId: text }),
  'event-all-refunded': z.object({ operationId: text }),
  'event-removed': named,
  /** `plan` is the key of the version that the event moved to. */
  'event-moved': z.object({ operationId: text, plan: text, displaced: number, relabelled: number }),
  'event-all-moved': z.object({ moveId: text }),
  'sales-window-set': z.object({ from: text.nullable(), until: text.nullable() }),
  'area-added': named.extend({ kind: text, areaId: text, sectionId: text, capacity: number }).partial(),
  'area-renamed': fromTo(text),
  'area-removed': named,
  'capacity-set': fromTo(number),
  'ticket-type-added': z.object(newTicketType.shape),
  'ticket-type-edited': fromTo(named.extend({ note: text, validOn: z.array(text).optional() })),
  'ticket-types-ordered': z.object({ types: z.array(text) }),
  'ticket-type-removed': named,
  'sale-state-set': z.object({ state: text }),
  'limit-set': z.object({ perOrder: number.nullable(), before: number.optional() }),
  'price-added': price,
  'price-set': z.object({ priceType: text, fromMinor: number, toMinor: number }),
  'price-removed': price,
}

const ofVersion = z.object({ layoutId: text, version: number })

const hallActions = {
  'hall-created': named,
  'hall-edited': named.extend({ licensedCapacity: number.nullable() }),
  'hall-removed': named,
  'hall-taken-over': z.object({ from: text }),
  'layout-named': named.extend({ layoutId: text }),
  'plan-published': ofVersion.extend({ places: number }),
  'plan-retired': ofVersion,
  'draft-discarded': ofVersion,
}

const peopleActions = {
  'first-admin': z.object({ role }),
  'user-created': z.object({ role }),
  'user-changed': fromTo(z.object({ role, state: text })).extend({
    newName: z.boolean(),
    newPassword: z.boolean(),
  }),
  'password-changed': nothing,
  'language-chosen': z.object({ language: text }),
  'password-given': nothing,
  'pin-set': nothing,
  'pin-last-try': z.object({ wrong: number }),
  'customer-created': nothing,
}

const folder = z.object({ folder: text.nullable() })

const houseActions = {
  'languages-set': z.object({ books: text, tickets: text }),
  'house-set': z.object({ from: houseSettings.nullable(), to: houseSettings }),
  /** One of the house's lists: event types, locations, ticket types or price types. */
  'list-set': z.object({ list: text, names: z.array(text) }),
  'house-raised': fromTo(number),
  'accounts-set': z.object({ names: z.record(text, text) }),
  'selling-set': fromTo(sellingSettings),
  'gift-issued': z.object({ amountMinor: number, currency: text }),
  /** `amountMinor` is what was taken off the card. */
  'gift-cancelled': z.object({ amountMinor: number, currency: text }),
  'article-set': z.object(article.shape),
  'article-removed': named,
  'voucher-set': z.object(voucherSettings.shape),
  'drawer-opened': z.object({ reason: text }),
  'printer-set': z.object({ printer: printerSettings.nullable() }),
  'signing-device-set': z.object({ device: text.nullable() }),
  'card-device-set': z.object({ kind: text }),
  'summary-folder-set': folder,
  'backup-folder-set': folder,
  'ticket-key-drawn': z.object({ publicKey: text }),
  'ticket-key-revoked': z.object({ publicKey: text, reason: text }),
  'till-renamed': named,
  'till-invited': z.object({ address: text }),
  'till-joined': folder.extend({ address: text }),
  'till-renewal-asked': folder,
  'till-revoked': folder,
  'till-given-up': nothing,
}

const ofShift = z.object({ number, drawer: number, day: text })
const cashCounted = ofShift.extend({ cash: z.record(text, number) })
/** `number` is the movement's; `from` and `to` are shifts. */
const cashMoved = z.object({
  number,
  day: text,
  kind: text,
  amountMinor: number,
  currency: text,
  from: number.optional(),
  to: number.optional(),
  witness: text.optional(),
})

const drawerActions = {
  'shift-opened': ofShift.extend({ floatMinor: number, currency: text }),
  'drawer-put-in': ofShift,
  'drawer-taken-out': ofShift.extend({ to: text }),
  'shift-taken-over': ofShift.extend({ from: text }),
  'cash-moved': cashMoved,
  'x-report': ofShift,
  'drawer-counted': cashCounted,
  /** A provisional count whose shift somebody else had closed meanwhile. */
  'count-too-late': cashCounted,
  'shift-closed': ofShift.extend({ z: number, hash: text }),
  'shift-approved': ofShift.extend({ z: number }),
  'settlement-closed': z.object({ number, supplement: number, hash: text, moved: cashMoved.optional() }),
  'drawer-rules-set': drawerRules,
}

/** With the fields of the task itself. */
const task = z.looseObject({ task: text, outcome: text, pauseMs: number.optional() })

const clusterActions = {
  'cluster-make-room': task,
  'cluster-compact': task,
  'cluster-defragment': task,
  'cluster-disarm': task,
  'cluster-move-leader': task,
  'cluster-drill': task,
  'cluster-stop': task,
  'cluster-start': task,
  'cluster-replace': task,
  'cluster-resize': task,
  'cluster-add-member': task,
  'cluster-remove-member': task,
  'cluster-restored': named.extend({ revision: number, takenAt: text, aside: text.nullable() }),
  /** Also holds the results of the backup's check. */
  'backup-made': z.looseObject({ name: text, folder: text, bytes: number }),
  'lost-sale-settled': z.object({ number: text }),
  'numbers-skipped': z.object({ lastOrder: number, lastReceipt: number, lastInvoice: number }),
}

export const actions = {
  ...orderActions,
  ...placeActions,
  ...eventActions,
  ...hallActions,
  ...peopleActions,
  ...houseActions,
  ...drawerActions,
  ...clusterActions,
}

export type ActionName = keyof typeof actions
export type OrderActionName = keyof typeof orderActions
export const orderActionNames = Object.keys(orderActions) as OrderActionName[]

export type Detail<Name extends ActionName> = z.infer<(typeof actions)[Name]>

/** One of these actions with its detail, as it is written. */
export type Action<Name extends ActionName = ActionName> = {
  [Own in Name]: { action: Own; detail: Detail<Own> }
}[Name]

/** Whether a stored record or step is one of these actions. Other releases have actions that are not in this list. */
export function isAction<Name extends ActionName>(
  action: string | undefined,
  ...names: Name[]
): action is Name {
  return names.some(name => name === action)
}

const readers = new Map<ActionName, z.ZodType>()

/** The detail of a stored record, if it is one of these actions. An earlier release may have left any field out. */
export function detailOf<Name extends ActionName>(
  { action, detail }: { action: string; detail: unknown },
  ...names: Name[]
): Partial<Detail<Name>> | undefined {
  if (!isAction(action, ...names)) return undefined
  const reader = readers.get(action) ?? (actions[action] as z.ZodObject).partial()
  readers.set(action, reader)
  return reader.safeParse(detail).data as Partial<Detail<Name>> | undefined
}
