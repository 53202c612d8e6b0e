import { groupsOf } from '#shared/base/groups'
import { venueAddress } from '#shared/base/postal-address'
import { type Event, type Price, type TicketType, whyNotOnSale } from '#shared/events/event'
import { lowestFullMinor } from '#shared/events/outsider-prices'
import { productionOf, usualName } from '#shared/events/production-of'
import { leftOf } from '#shared/selling/best-available'
import { feeIn, withFeeMinor } from '#shared/selling/charges'
import type { ShopOutput, ShopPerformance, ShopProduction } from '#shared/shop/contract'
import { asSoldOnline, companionPriceOf, type OnlineTerms, onlinePrices } from '#shared/shop/offer'
import type { AccessCode } from '#shared/shop/settings'
import {
  audienceRulesOf,
  availabilityIn,
  type EventInventory,
  eventRow,
  inventoryView,
  listedEvent,
  settingOf,
  venueCharges,
  venueOf,
} from '../../data/replica'
import { found } from '../../terminal/edit-record'
import { requireListed, shownInventory } from '../audience'
import { seatedParts } from '../selling'
import { freeToAll } from '../settings'
import { stripeModeOf } from '../stripe'
import { isSelling, type ShopParts, shopSettingsOf } from './parts'

/** In a rush, everybody asks for the same pages, so an answer is reused for this long. */
const freshMs = 1_000

export type Catalogue = ReturnType<typeof createCatalogue>

/** Everything that visitors can browse. A `code` is the access code that the visitor has entered. */
export function createCatalogue(parts: ShopParts) {
  const { replica, clock } = parts
  let cache = { untilMs: 0, answers: new Map<string, unknown>() }

  function cached<T>(name: string, code: AccessCode | undefined, read: () => T): T {
    if (clock.monotonic() >= cache.untilMs)
      cache = { untilMs: clock.monotonic() + freshMs, answers: new Map() }
    const key = `${name} ${code?.code ?? ''}`
    if (!cache.answers.has(key)) cache.answers.set(key, read())
    return cache.answers.get(key) as T
  }

  const termsFor = (code: AccessCode | undefined): OnlineTerms => ({
    settings: shopSettingsOf(replica.state),
    code,
    freeToAll: freeToAll(replica.state),
  })

  /** An event as it is sold online, with the ticket types that have an online price. */
  function offerOf(stored: Event, code: AccessCode | undefined) {
    const terms = termsFor(code)
    const event = asSoldOnline(stored, terms)
    const inventory = replica.state.inventories.get(event.eventId)
    const types = [...(inventory?.ticketTypes.values() ?? [])].flatMap(({ value: type }) => {
      const prices = onlinePrices(stored, type, terms)
      const whyNot = whyNotOnSale(event, type, clock.now(), venueOf(replica.state)?.timeZone)
      return prices.length > 0
        ? { type: { ...type, prices }, whyNot, companion: companionPriceOf(type, terms) }
        : []
    })
    return { event, inventory, types, feeMinor: feeIn(event, venueCharges(replica.state), 'online') }
  }

  function hasWheelchairSpace(inventory: EventInventory | undefined, types: readonly TicketType[]): boolean {
    const [first] = types
    if (!inventory || !first) return false
    const zones = types.flatMap(({ sells }) => (sells.by === 'zones' ? sells.zones : []))
    const left = leftOf(seatedParts(replica.state, inventory, first, { taken: [] }), zones)
    return [...left.values()].some(({ wheelchairs }) => wheelchairs > 0)
  }

  function performanceOf(stored: Event, code: AccessCode | undefined): ShopPerformance {
    const { event, inventory, types, feeMinor } = offerOf(stored, code)
    const withSeats = (why?: 'not-yet') =>
      types.flatMap(({ type, whyNot }) =>
        whyNot === why && availabilityIn(inventory, { type }).left > 0 ? type : [],
      )
    const [now, later] = [withSeats(), withSeats('not-yet')]
    const isSoldOut = types.some(({ whyNot }) => !whyNot || whyNot === 'not-yet')
    const state =
      event.status === 'cancelled'
        ? 'cancelled'
        : now.length > 0
          ? 'on-sale'
          : later.length > 0
            ? 'not-yet'
            : isSoldOut
              ? 'sold-out'
              : 'closed'
    const fromMinor = lowestFullMinor(now.length > 0 ? now : later)
    const opensMs = ({ salesFrom }: TicketType) =>
      Math.max(...[salesFrom, event.salesFrom].map(at => (at ? Date.parse(at) : 0)))
    const row = state === 'sold-out' ? eventRow(inventory) : undefined
    return {
      ...event,
      productionId: productionOf(event),
      state,
      opensAt: state === 'not-yet' ? new Date(Math.min(...later.map(opensMs))).toISOString() : undefined,
      mayReturn: row && row.held + (row.reserved ?? 0) > 0,
      hasWheelchairSpace:
        row &&
        hasWheelchairSpace(
          inventory,
          types.flatMap(({ type, whyNot }) => (whyNot ? [] : type)),
        ),
      fromMinor: fromMinor ? fromMinor + feeMinor : undefined,
    }
  }

  const productions = (code: AccessCode | undefined) =>
    cached('programme', code, () => {
      const events = [...replica.state.inventories.values()].flatMap(
        one => listedEvent(one, clock.now()) ?? [],
      )
      events.sort((a, b) => Date.parse(a.start) - Date.parse(b.start))
      const byProduction = groupsOf(events, productionOf) as Map<string, [Event, ...Event[]]>
      const pictures = new Map(Object.entries(settingOf(replica.state, 'branding')?.pictures ?? {}))
      return [...byProduction].map(([productionId, dates]): ShopProduction & { description: string } => {
        const name = usualName(dates)
        const { presenter, type, description } = dates.find(event => event.name === name) ?? dates[0]
        const performances = dates.map(event => performanceOf(event, code))
        return {
          productionId,
          name,
          presenter,
          type,
          description,
          picture: pictures.get(productionId),
          performances,
        }
      })
    })

  const performance = (eventId: string, code: AccessCode | undefined) =>
    cached(`performance ${eventId}`, code, (): ShopOutput<'performance'> => {
      const stored = requireListed(parts, eventId)
      const { event, types, feeMinor } = offerOf(stored, code)
      const withFee = (price: Price) => ({ ...price, priceMinor: withFeeMinor(price, feeMinor) })
      const ticketTypes = types.map(({ type }) => ({ ...type, prices: type.prices.map(withFee) }))
      const shown = shownInventory(found(inventoryView(replica.state, eventId), 'event', eventId), feeMinor)
      return {
        performance: performanceOf(stored, code),
        seats: {
          ...shown,
          event: { ...event, feeMinor },
          ticketTypes: ticketTypes.sort((a, b) => a.rank - b.rank),
        },
        companionPrices: Object.fromEntries(
          types.flatMap(({ type, companion }) => (companion ? [[type.type, withFee(companion)]] : [])),
        ),
      }
    })

  return {
    offerOf,
    performance,
    venue(): ShopOutput<'venue'> {
      const { state } = replica
      const [venue, settings, region] = [
        venueOf(state),
        settingOf(state, 'venue'),
        settingOf(state, 'region'),
      ]
      const branding = settingOf(state, 'branding')
      return {
        ...branding,
        name: venue?.name ?? '',
        addressLine: venue && venueAddress(venue, region),
        timeZone: venue?.timeZone ?? 'UTC',
        region,
        languages: settings?.languages,
        accent: settings?.accent,
        hasTerms: Boolean(branding?.terms),
        hasPrivacy: Boolean(branding?.privacy),
        isOpen: isSelling(parts),
        isPractice: ['test', 'simulation'].includes(stripeModeOf(state) ?? ''),
        placesAtMost: audienceRulesOf(state).placesAtMost,
        donationsMinor: shopSettingsOf(state).donationsMinor,
        takesCodes: Boolean(settingOf(state, 'accessCodes')?.accessCodes.length),
      }
    },
    legal: (page: 'terms' | 'privacy') => ({
      text: found(settingOf(replica.state, 'branding')?.[page], 'record', page),
    }),
    programme: (code: AccessCode | undefined) =>
      cached('list', code, () => ({ productions: productions(code) })),
    production: (productionId: string, code: AccessCode | undefined) =>
      found(
        productions(code).find(one => one.productionId === productionId),
        'event',
        productionId,
      ),
    availability: (eventId: string, code: AccessCode | undefined) =>
      cached(`availability ${eventId}`, code, () => {
        const now = performance(eventId, code)
        const states = Object.fromEntries(now.seats.areas.map(({ area, states }) => [area.areaId, states]))
        const { types } = offerOf(requireListed(parts, eventId), code)
        const onSale = types.flatMap(({ type, whyNot }) => (whyNot ? [] : type.type))
        return { performance: now.performance, states, onSale }
      }),
  }
}
