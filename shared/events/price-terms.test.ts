import fc from 'fast-check'
import { expect, it } from 'vitest'
import { ticketsMinor } from '../orders/order'
import { partyOf, termsOf, unmetPrice, withPartyShares, withSharesOf } from './price-terms'

const tickets = (
  length: number,
  price: Parameters<typeof termsOf>[0],
  ticketType = 'stalls',
  eventId = 'may',
) =>
  Array.from({ length }, (_, slot) => ({
    eventId,
    slot,
    ticketType,
    priceType: price.party ? 'family' : 'group',
    priceName: price.party ? 'Family' : 'Group',
    priceMinor: price.priceMinor,
    ...termsOf(price),
  }))
const family = { priceMinor: 50_02, party: 4 }
const group = { priceMinor: 9_00, fromCount: 10 }

it('splits a party price so that every complete party adds up to it, even after tickets are removed', () => {
  const sizes = fc.record({ priceMinor: fc.nat(100_000), party: fc.integer({ min: 2, max: 20 }) })
  fc.assert(
    fc.property(sizes, fc.nat(19), (price, from) => {
      const three = withPartyShares(tickets(3 * price.party, price))
      const two = withPartyShares(three.toSpliced(from % price.party, price.party))
      for (const line of two) expect(ticketsMinor(partyOf(two, line))).toBe(price.priceMinor)
    }),
  )
})

it('keeps an overridden price, and a party held at a different total', () => {
  const repriced = { listedMinor: 0, reason: 'Friend', approvedBy: 'ines' }
  const [first, ...others] = tickets(4, family)
  const lines = [...(first ? [{ ...first, priceMinor: 0, repriced }] : []), ...others]
  const shared = withPartyShares([...lines, ...tickets(4, { ...family, priceMinor: 60_00 })])
  expect(shared.map(line => line.priceMinor)).toEqual([0, 12_51, 12_50, 12_50, 15_00, 15_00, 15_00, 15_00])
  expect(shared[0]).toMatchObject({ repriced: { listedMinor: 12_51 } })
})

it('requires each party to be complete within one zone', () => {
  expect(unmetPrice(tickets(8, family))).toBeUndefined()
  expect(unmetPrice(tickets(7, family))).toEqual({ name: 'Family', rule: 'party', needs: 4, has: 7 })
  expect(unmetPrice([...tickets(2, family), ...tickets(2, family, 'balcony')])).toMatchObject({ has: 2 })
})

it('counts a group’s tickets across all zones of one event', () => {
  expect(unmetPrice([...tickets(6, group), ...tickets(4, group, 'balcony')])).toBeUndefined()
  const twoDates = [...tickets(6, group), ...tickets(4, group, 'stalls', 'june')]
  expect(unmetPrice(twoDates)).toEqual({ name: 'Group', rule: 'from', needs: 10, has: 6 })
})

it('lets an exchange reseat the rest of a party or group, but not add to it', () => {
  expect(unmetPrice(tickets(3, family), tickets(3, family))).toBeUndefined()
  expect(unmetPrice(tickets(8, group), tickets(8, group, 'balcony'))).toBeUndefined()
  expect(unmetPrice(tickets(5, family), tickets(4, family))).toMatchObject({ rule: 'party', has: 5 })
  expect(unmetPrice(tickets(9, group), tickets(8, group))).toMatchObject({ rule: 'from', has: 9 })
})

it('keeps a guest’s ticket free in another seat, but not for a dearer seat, an extra ticket or another night', () => {
  const repriced = { listedMinor: 15_00, reason: 'Guest list', approvedBy: 'aoife' }
  const given = tickets(1, { priceMinor: 0 }).map(line => ({ ...line, repriced }))
  const pricesFor = (...taken: Parameters<typeof tickets>) =>
    withSharesOf(given, tickets(...taken)).map(({ priceMinor }) => priceMinor)
  expect(pricesFor(2, { priceMinor: 12_00 }, 'gallery')).toEqual([0, 12_00])
  expect(pricesFor(1, { priceMinor: 20_00 })).toEqual([20_00])
  expect(pricesFor(1, { priceMinor: 15_00 }, 'stalls', 'june')).toEqual([15_00])
})

it('keeps an imported free ticket free in any seat of its performance', () => {
  const given = tickets(1, { priceMinor: 0 }).map(line => ({ ...line, oldPrice: 'Guest' }))
  const pricesFor = (...taken: Parameters<typeof tickets>) =>
    withSharesOf(given, tickets(...taken)).map(({ priceMinor }) => priceMinor)
  expect(pricesFor(2, { priceMinor: 21_00 }, 'gallery')).toEqual([0, 21_00])
  expect(pricesFor(1, { priceMinor: 21_00 }, 'stalls', 'june')).toEqual([21_00])
})

it('prices each new ticket of a subscribing couple at that subscriber’s own price', () => {
  const ticket = (priceType: string, priceMinor: number) => ({
    eventId: 'may',
    ticketType: 'a',
    priceType,
    priceName: '',
    priceMinor,
  })
  const held = (priceType: string, shareMinor: number, singleMinor: number) => ({
    ...ticket(priceType, shareMinor),
    season: {
      packageId: 'p',
      name: '',
      holderId: priceType,
      priceType,
      priceName: '',
      dates: 5,
      singleMinor,
    },
  })
  const given = [held('adult', 30_76, 38_00), held('child', 24_66, 33_00)]
  expect(withSharesOf(given, [ticket('child', 33_00), ticket('adult', 38_00)])).toMatchObject([
    { priceMinor: 24_66, season: { holderId: 'child' } },
    { priceMinor: 30_76, season: { holderId: 'adult' } },
  ])
})

it('keeps a date in its season ticket when the new seat’s price is overridden', () => {
  const season = { holderId: 'ada', singleMinor: 15_00 }
  const given = tickets(1, { priceMinor: 12_00 }).map(line => ({ ...line, season }) as typeof line)
  const repriced = { listedMinor: 20_00, reason: 'As sold', approvedBy: 'ines' }
  const taken = tickets(1, { priceMinor: 12_00 }).map(line => ({ ...line, repriced }))
  expect(withSharesOf(given, taken)).toMatchObject([
    { priceMinor: 12_00, season: { holderId: 'ada', singleMinor: 20_00 } },
  ])
})
