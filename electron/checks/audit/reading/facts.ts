import type { ShiftMark } from '#shared/drawers/shift-mark'
import { keyspace, type StoredShown, type StoredTerminal, slotPart } from '../../../data/keyspace'
import { Evidence } from '../evidence'
import { type DrawerFacts, noDrawerFacts } from './drawer-facts'

/** The details of the place that a line is for. */
export interface AuditTicketLine {
  eventId: string
  areaId: string
  slot: number
  ticketType: string
  priceType: string
}

type AuditPlace = Pick<AuditTicketLine, 'eventId' | 'areaId' | 'slot'>

/** A taken slot. A block has no owner unless it is kept for a lost sale. All other claims refer to their owner's key. */
export type AuditClaim = AuditPlace & { key: string; leaseId: string | undefined; createRevision: number } & (
    | { state: 'block'; keptFor: string | undefined }
    | { state: 'hold' | 'reservation' | 'sale'; owner: string; ticketType: string; priceType: string }
  )

/** A basket or an order. `keeps` lists the lines whose places it currently owns. `claimState` is the state of their claims. */
export interface AuditClaimOwner {
  key: string
  /** The approver and reason for each line whose price was changed manually. */
  byHand: readonly ByHand[]
  claimState: 'hold' | 'reservation' | 'sale'
  keeps: readonly AuditTicketLine[]
  currency: string
}

export interface ByHand {
  approvedBy: string
  reason: string
}

export interface AuditBasket extends AuditClaimOwner {
  leaseId: string | undefined
}

export interface AuditOrder extends AuditClaimOwner {
  createRevision: number
  orderId: string
  number: string
  status: string
  terminalId: string
  buyer: string | undefined
  isListedWithoutEvent?: boolean | undefined
  /** Whether the order has imported prices, which do not have to appear in any price list. */
  hasOldPrices?: boolean
  startedAt: string
  totalMinor: number
  /** The terminal that took the money, and the total before any exchange. */
  soldBy: string
  soldForMinor: number
  /** Payments less refunds; 0 until the order is sold. */
  keptMinor: number
  /** All lines of the order, including those whose places it no longer owns. */
  lines: readonly AuditTicketLine[]
  /** The receipt numbers. Each is listed once for the payments, and once for each refund that uses it. */
  receipts: readonly string[]
  /** The number of the order's invoice, whether or not it has been paid. */
  invoice: string | undefined
  /** The steps carried out on the order. Its audit records must match them. */
  steps: readonly AuditStep[]
  operations: readonly string[]
  /** The vouchers that the order used. */
  vouchers: readonly string[]
  /** Payments by gift card. A negative amount means that the card was credited. */
  giftPayments: readonly { code: string; amountMinor: number }[]
}

export type AuditArea = { key: string; eventId: string; areaId: string; capacity: number } & (
  | { kind: 'general-admission' }
  | { kind: 'seated'; sectionKey: string; sectionVersion: number }
)

/** A step on an order, with the key of its audit record. */
export interface AuditStep {
  recordKey: string
  action: string
  operationId: string
}

/** The fields of a user that other keys must agree with. */
export interface AuditUser {
  email: string | undefined
  hasPin: boolean
  wrongPins: number
}

/** The last numbers that a terminal had issued when it wrote a record. */
export interface IssuedNumbers {
  order: number
  receipt: number
  invoice: number
}

/**
 * A sale's `audit` record or, for a recovered sale, the `lost` record that replaces it. `total` is not validated, because
 * a record's detail has no schema.
 */
export interface SaleRecord {
  key: string
  terminalId: string
  total: unknown
}

/**
 * The facts that the rules need about a keyspace at one revision. Nothing else is kept, so that a million keys fit in
 * memory. Maps are indexed by etcd key unless noted otherwise.
 */
export interface Facts {
  /** The currency of each event, keyed by event id. */
  events: Map<string, string>
  areas: Map<string, AuditArea>
  /** The zone of each seat, and the seats that each wheelchair space replaces. Both are indexed by slot. */
  sections: Map<string, { version: number; zones: Map<number, string>; insteadOf: Map<number, number[]> }>
  /** Maps each event's key to the key of its seating plan. */
  eventPlans: Map<string, string>
  /** The ids of events whose customers are still being moved to a new plan. */
  moving: Set<string>
  /** Maps the key of a customer's existing claim to the block that a move has reserved for them. */
  keptSeats: Map<string, AuditClaim>
  /** The revision at which each event last moved to another plan, indexed by the event's key. */
  movedAt: Map<string, number>
  /** The ids of the sections in each version of a layout. */
  plans: Map<string, { isDraft: boolean; sectionIds: string[] }>
  ticketTypes: Map<
    string,
    { eventId: string; areaId: string | undefined; zones: string[]; priceTypes: string[] }
  >
  /** In key order. */
  claims: AuditClaim[]
  /** The same claims by event id, area id and slot, which is much quicker than building a key. */
  claimsByPlace: Map<string, Map<string, AuditClaim[]>>
  /** The numbers of held, reserved, sold and blocked places, indexed by area key. */
  taken: Map<string, [number, number, number, number]>
  /** The state that the terminals show at the same revision, if they were queried. */
  shown: readonly StoredShown[]
  /** Start times in epoch milliseconds, keyed by event. */
  eventStarts: Map<string, number>
  baskets: Map<string, AuditBasket>
  orders: Map<string, AuditOrder>
  /** The keys of abandoned orders. */
  tombstones: Set<string>
  /** The keys of lost sales that are still unresolved. */
  undecided: Set<string>
  /** Used to find issues that a restore left unresolved. `cash` is the cash in the orders, keyed by shift and currency. */
  restore: {
    tills: StoredTerminal[]
    sales: string[]
    conflicts: number
    cash: Map<string, { shift: ShiftMark; currency: string; amountMinor: number }>
  }
  /** Keyed by terminal. */
  allSequences: Map<
    string,
    { lastOrder: number; lastReceipt: number; lastInvoice: number; lastAudit: number; auditHash: string }
  >
  evidence: Evidence
  /** Where each terminal's chain of audit records ends. */
  chains: Map<string, ChainEnd>
  /** Indexed by the key of the order that was sold. */
  sales: Map<string, SaleRecord[]>
  /** The record that issued each number, and that record's subject. Indexed by printed number, such as `T01-R000003`. */
  numberRecords: Map<string, { key: string; subject: string }>
  /** For each terminal, the numbers that it skipped after a restore because they had already been printed. */
  skipped: Map<string, Skipped[]>
  /** The audit records of steps on orders, indexed by key. */
  steps: Map<string, { subject: string; action: string; operationId: string }>
  /** From the audit records: manual price changes (as `byHandText`), and three sets of user keys. */
  pricedByHand: Set<string>
  pinsSet: Set<string>
  pinsLastTried: Set<string>
  /** The hash of each closed month's lines (indexed by the month's key), and the audit records that closed the months. */
  months: Map<string, string | undefined>
  monthRecords: { key: string; subject: string; hash: string | undefined }[]
  customersMade: Set<string>
  /** The price types that have been removed from each ticket type, indexed by the ticket type's key. */
  pricesRemoved: Map<string, string[]>
  /** Includes only users who have an email address, a PIN or failed PIN attempts. */
  users: Map<string, AuditUser>
  /** The owner of each email address. */
  addresses: Map<string, string>
  /** The outbox keys that should exist, each with its message's key, and the outbox keys actually found. */
  outbox: { needed: Map<string, string>; found: Set<string> }
  /** One entry for each end of a household or merge link, with the keys of the users that it points from and to. */
  links: Map<string, { from: string; to: string; back: string }>
  /** The keys of erased customers that still have personal data. */
  halfErased: string[]
  /** Maps each key that schedules the erasure of an invoice address to its order's key. */
  keptInvoices: Map<string, string>
  /** The content of each purchase, formatted by `purchaseText`. */
  purchases: Map<string, string>
  /** Maps each waiting-list entry's key to the id of the order that it was offered. */
  offers: Map<string, string>
  /** The ids of the orders that kiosks have passed to the counter. */
  leftOrders: string[]
  /** The keys of the pictures that the venue uses, and of those that are stored. */
  pictures: { used: Set<string>; found: Set<string> }
  /** The keys of the blocks that places were taken from, each with its event's id. */
  lent: Map<string, string>
  /** Maps the key of each envelope or manual ticket to the id of its order. */
  papers: Map<string, string>
  /** Keyed by code. */
  vouchers: Map<string, { uses: number; maxUses: number | undefined }>
  gifts: Map<
    string,
    {
      balanceMinor: number
      issuedMinor: number
      soldIn?: string | undefined
      replacedBy?: string | undefined
    }
  >
  /** The gift cards that were sold in paid orders and not refunded. */
  giftsSold: { key: string; code: string; priceMinor: number }[]
  /** The payments and refunds that refer to each of Stripe's PaymentIntents, keyed by its id. `key` is their order's. */
  intents: Map<
    string,
    {
      payments: { key: string; amountMinor: number }[]
      refunds: { key: string; refundId: string; amountMinor: number; isPaid: boolean; hasFailed: boolean }[]
    }
  >
  queuedRefunds: { key: string; orderKey: string; refundId: string; intentId: string; amountMinor: number }[]
  drawers: DrawerFacts
  /** The ids of imports that were undone. */
  importsTakenBack: string[]
  /** Expired leases that still have keys. */
  leasesOver: Set<string>
}

/** The last record of a chain so far. */
export interface ChainEnd {
  key: string
  createRevision: number
  n: number
  hash: string
  given: IssuedNumbers
}

/** An inclusive range of numbers of one kind. */
export interface Skipped {
  kind: keyof IssuedNumbers
  from: number
  to: number
}

export const nothingGiven: IssuedNumbers = { order: 0, receipt: 0, invoice: 0 }

/** A manual price change as text, for matching a line with its audit record. */
export const byHandText = ({ approvedBy, reason }: ByHand) => JSON.stringify([approvedBy, reason])

export function noFacts(): Facts {
  return {
    events: new Map(),
    areas: new Map(),
    sections: new Map(),
    eventPlans: new Map(),
    moving: new Set(),
    keptSeats: new Map(),
    movedAt: new Map(),
    plans: new Map(),
    ticketTypes: new Map(),
    claims: [],
    claimsByPlace: new Map(),
    taken: new Map(),
    shown: [],
    eventStarts: new Map(),
    baskets: new Map(),
    orders: new Map(),
    tombstones: new Set(),
    undecided: new Set(),
    restore: { tills: [], sales: [], conflicts: 0, cash: new Map() },
    allSequences: new Map(),
    evidence: new Evidence(),
    chains: new Map(),
    sales: new Map(),
    numberRecords: new Map(),
    skipped: new Map(),
    steps: new Map(),
    pricedByHand: new Set(),
    pinsSet: new Set(),
    pinsLastTried: new Set(),
    months: new Map(),
    monthRecords: [],
    customersMade: new Set(),
    pricesRemoved: new Map(),
    users: new Map(),
    addresses: new Map(),
    outbox: { needed: new Map(), found: new Set() },
    links: new Map(),
    halfErased: [],
    keptInvoices: new Map(),
    offers: new Map(),
    purchases: new Map(),
    leftOrders: [],
    pictures: { used: new Set(), found: new Set() },
    lent: new Map(),
    papers: new Map(),
    vouchers: new Map(),
    gifts: new Map(),
    giftsSold: [],
    intents: new Map(),
    queuedRefunds: [],
    drawers: noDrawerFacts(),
    importsTakenBack: [],
    leasesOver: new Set(),
  }
}

export function claimKeyOf({ eventId, areaId, slot }: AuditPlace): string {
  return keyspace.claim.key(eventId, areaId, slotPart(slot))
}

export function addClaim({ claims, claimsByPlace }: Facts, claim: AuditClaim): void {
  claims.push(claim)
  const areas = claimsByPlace.get(claim.eventId) ?? new Map<string, AuditClaim[]>()
  const slots = areas.get(claim.areaId) ?? []
  if (slots.length === 0) claimsByPlace.set(claim.eventId, areas.set(claim.areaId, slots))
  slots[claim.slot] = claim
}

export function claimAt(
  { claimsByPlace }: Facts,
  { eventId, areaId, slot }: AuditPlace,
): AuditClaim | undefined {
  return claimsByPlace.get(eventId)?.get(areaId)?.[slot]
}

/** Builds each key only once while the event stays the same, because claims are sorted by event. */
export function rememberingKeys(kind: { key(eventId: string, id: string): string }): typeof kind.key {
  const keys = new Map<string, string>()
  let lastEventId: string | undefined
  return (eventId, id) => {
    if (eventId !== lastEventId) keys.clear()
    lastEventId = eventId
    const known = keys.get(id)
    if (known !== undefined) return known
    const key = kind.key(eventId, id)
    keys.set(id, key)
    return key
  }
}

export const areaKeyOf = rememberingKeys(keyspace.area)

/** Whether this claim remains only because the customer's move to another seat is unfinished. */
export function isLeaving({ keptSeats, moving }: Facts, claim: AuditClaim): boolean {
  const isOfOrder = claim.state === 'sale' || claim.state === 'reservation'
  return isOfOrder && moving.has(claim.eventId) && keptSeats.has(claim.key)
}

export function ownerAt(facts: Facts, key: string): AuditClaimOwner | undefined {
  return facts.baskets.get(key) ?? facts.orders.get(key)
}

export function* ownersOf(facts: Facts): Generator<AuditClaimOwner> {
  yield* facts.baskets.values()
  yield* facts.orders.values()
}

/** The zone of the seat at a slot in a seated area. Undefined if the seat or its section does not exist. */
export function zoneAt(facts: Facts, area: AuditArea, slot: number): string | undefined {
  return area.kind === 'seated' ? facts.sections.get(area.sectionKey)?.zones.get(slot) : undefined
}

/** Formats the order details that a purchase must match, so that the two can be compared. */
export function purchaseText(
  summary: { number: string; status: string; totalMinor: number; currency: string },
  at: string,
  tickets: readonly { ticketType: string; priceType: string; quantity: number }[],
): string {
  const { number, status, totalMinor, currency } = summary
  const counts = tickets.map(
    ({ ticketType, priceType, quantity }) => `${quantity} ${ticketType} ${priceType}`,
  )
  return [number, status, at, totalMinor, currency, ...counts.sort()].join(', ')
}
