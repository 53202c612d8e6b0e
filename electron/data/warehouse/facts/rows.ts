import type { VenueMoment } from '#shared/base/business-day'
import { detailOf } from '#shared/contract/actions'
import type { Passage } from '#shared/door/entry'
import type { Movement } from '#shared/drawers/movement'
import type { Closing } from '#shared/drawers/report'
import type { Settlement } from '#shared/drawers/settlement'
import type { Area, Event, TicketType } from '#shared/events/event'
import { placeCount } from '#shared/events/place-count'
import { productionOf } from '#shared/events/production-of'
import type { Section, Venue } from '#shared/halls/venue'
import { orderStates } from '#shared/orders/order-states'
import { rivalsIn } from '#shared/selling/rivals'
import {
  type Aggregate,
  type AuditedAction,
  type Claim,
  type ClosedMonth,
  hasPackedParts,
  keyspace,
  type StoredBasket,
  type StoredOrder,
  type StoredTerminal,
  type User,
} from '../../keyspace'
import {
  closedLines,
  closedMonths,
  counts,
  earlierDates,
  issuedGifts,
  movements,
  payees,
  payouts,
} from '../schema/books'
import type { AnyTable } from '../schema/tables'
import * as tables from '../schema/tables'
import { countRows, issuedGiftRows, movementRow, payeeRow, payoutRows } from './cash-rows'
import { passageRows } from './entry-rows'
import { holdRows } from './hold-rows'
import { monthRows } from './month-rows'
import { factsOf, orderTables, rowsByTable } from './order-facts'
import { zoneRows } from './zone-rows'

/** One key's rows in the warehouse, in one table or several. */
type RowsByTable = readonly (readonly [table: AnyTable, rows: readonly object[]])[]

/** How a kind of key is converted to rows. */
export interface FactSource {
  kind: Aggregate
  /** The tables in which the kind can have rows. */
  tables: readonly AnyTable[]
  /** Whether a stored text is certain to produce no rows. Most claims are sales, which the orders already cover. */
  isSilent?(text: string): boolean
  /**
   * Parses a value in this build's format without validating it. It was validated when written, and revalidating a
   * million orders would dominate the rebuild time. Returns undefined for any other text.
   */
  readWhole?(text: string): unknown
  /** @param key the parts of the etcd key, which are stored in the key column of these tables */
  rows(value: unknown, momentOf: (at: number) => VenueMoment, key: string): RowsByTable
}

const all: readonly FactSource[] = [
  {
    kind: keyspace.order,
    tables: Object.values(orderTables),
    readWhole(text) {
      const order = keyspace.order.isWhole(text) && !hasPackedParts(text) ? JSON.parse(text) : undefined
      return Object.hasOwn(orderStates, order?.status) ? order : undefined
    },
    rows(value, momentOf) {
      const order = value as StoredOrder
      return order.status === 'abandoned' ? [] : rowsByTable(factsOf(order, momentOf))
    },
  },
  {
    kind: keyspace.basket,
    tables: [tables.holds],
    rows: (value, momentOf, key) => [[tables.holds, holdRows(value as StoredBasket, momentOf, key)]],
  },
  {
    kind: keyspace.event,
    tables: [tables.events],
    rows(value, momentOf) {
      const { eventId, name, presenter, type, venueId, location, status, currency, start } = value as Event
      const { at, ...day } = momentOf(Date.parse(start))
      const own = { event_id: eventId, name, presenter, type, venue_id: venueId, location, status, currency }
      return [
        [tables.events, [{ ...own, production_id: productionOf(value as Event), starts_at: at, ...day }]],
      ]
    },
  },
  {
    kind: keyspace.venue,
    tables: [tables.venues],
    rows(value) {
      const { venueId, name, city, capacity } = value as Venue
      return [[tables.venues, [{ venue_id: venueId, name, city, capacity }]]]
    },
  },
  {
    kind: keyspace.area,
    tables: [tables.areas],
    rows(value, _momentOf, key) {
      const area = value as Area
      const own = { area_key: key, event_id: area.eventId, area_id: area.areaId, name: area.name }
      const section = area.kind === 'seated' && {
        section_id: area.sectionId,
        section_key: `${area.venueId}:${area.sectionId}`,
      }
      return [[tables.areas, [{ ...own, capacity: placeCount(area), ...section }]]]
    },
  },
  {
    kind: keyspace.section,
    tables: [tables.replacedSeats, tables.zones],
    rows(value, _momentOf, key) {
      const section = value as Section
      const own = { section_key: key, section_id: section.sectionId }
      const replaced = rivalsIn(section).spares.flatMap(({ slot: wheelchair, insteadOf = [] }) =>
        insteadOf.map(slot => ({ ...own, slot, wheelchair_slot: wheelchair })),
      )
      return [
        [tables.replacedSeats, replaced],
        [tables.zones, zoneRows(section, key)],
      ]
    },
  },
  {
    kind: keyspace.ticketType,
    tables: [tables.ticketTypes, tables.offers],
    rows(value, _momentOf, key) {
      const { eventId, type, name, rank, sells, prices } = value as TicketType
      const sold = sells.by === 'area' ? [{ area_id: sells.areaId }] : sells.zones.map(zone => ({ zone }))
      return [
        [
          tables.ticketTypes,
          [
            {
              type_key: key,
              event_id: eventId,
              ticket_type: type,
              name,
              first_price_minor: prices[0]?.priceMinor ?? 0,
              top_price_minor: Math.max(
                ...prices.map(({ priceMinor, party = 1 }) => Math.ceil(priceMinor / party)),
              ),
              rank,
            },
          ],
        ],
        [tables.offers, sold.map(what => ({ type_key: key, ...what }))],
      ]
    },
  },
  {
    kind: keyspace.claim,
    tables: [tables.blocks],
    isSilent: text => !text.includes('"block"'),
    rows(value, _momentOf, key) {
      const claim = value as Claim
      if (claim.state !== 'block' || claim.kind === 'withdrawn') return []
      const [eventId = '', areaId = '', slot = ''] = key.split(':')
      const place = { claim_key: key, event_id: eventId, area_id: areaId, slot: Number(slot) }
      return [[tables.blocks, [{ ...place, kind: claim.kind, reason: claim.reason }]]]
    },
  },
  {
    kind: keyspace.entry,
    tables: [tables.passages],
    rows: (value, _momentOf, key) => [
      [tables.passages, passageRows((value as { passages: Passage[] }).passages, key)],
    ],
  },
  {
    kind: keyspace.user,
    tables: [tables.people],
    rows(value, _momentOf, username) {
      const { name, phone, email, imported, role, mergedInto, erasedAt, consents = {} } = value as User
      const agreed = Object.keys(consents).filter(purpose => consents[purpose]?.isGiven)
      const ofCustomer = {
        merged_into: mergedInto,
        is_erased: Boolean(erasedAt),
        agrees_to: agreed.join(' '),
        email,
        imported_as: imported?.username,
      }
      return [[tables.people, [{ username, name, phone, role, ...ofCustomer }]]]
    },
  },
  {
    kind: keyspace.terminal,
    tables: [tables.terminals],
    rows(value, _momentOf, key) {
      const { name, hostedBy } = value as StoredTerminal
      return [[tables.terminals, [{ terminal_id: key, name, hosted_by: hostedBy }]]]
    },
  },
  {
    kind: keyspace.movement,
    tables: [movements],
    rows: (value, _momentOf, key) => [[movements, [movementRow(value as Movement, key)]]],
  },
  {
    kind: keyspace.settlement,
    tables: [payouts, payees],
    rows: (value, momentOf, key) => [
      [payouts, payoutRows(value as Settlement, momentOf, key)],
      [payees, [payeeRow(value as Settlement, key)]],
    ],
  },
  {
    kind: keyspace.closedMonth,
    tables: [closedMonths, closedLines],
    rows: value => monthRows(value as ClosedMonth),
  },
  {
    kind: keyspace.closing,
    tables: [counts],
    rows: (value, momentOf, key) => [[counts, countRows(value as Closing, momentOf, key)]],
  },
  { kind: keyspace.audit, ...auditedFacts(value => value as AuditedAction) },
  { kind: keyspace.recovered, ...auditedFacts(value => (value as { deed?: AuditedAction }).deed) },
]

/** The facts that only the audit trail has: when gift cards were issued, and when a performance's date was changed. */
function auditedFacts(actionIn: (value: unknown) => AuditedAction | undefined): Omit<FactSource, 'kind'> {
  return {
    tables: [issuedGifts, earlierDates],
    isSilent: text => !text.includes('"action":"gift-') && !text.includes('"action":"event-edited"'),
    rows(value, momentOf, key) {
      const action = actionIn(value)
      if (!action) return []
      const from = detailOf(action, 'event-edited')?.start?.from
      const { at: changed_at, day: changed_on } = momentOf(Date.parse(action.at))
      const change = { audit_key: key, event_id: action.subject.split(':')[1], changed_at, changed_on }
      return [
        [issuedGifts, issuedGiftRows(action, momentOf, key)],
        [earlierDates, typeof from === 'string' ? [{ ...change, day: momentOf(Date.parse(from)).day }] : []],
      ]
    },
  }
}

/** The kinds of key that the warehouse stores rows for, by name. */
export const tellings: ReadonlyMap<string, FactSource> = new Map(
  all.map(telling => [telling.kind.name, telling]),
)
