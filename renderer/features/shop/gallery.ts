import { testTicketCode } from '#shared/codes/ticket-code'
import type { ShopOutput, ShopPerformance } from '#shared/shop/contract'
import { shopPaths } from '#shared/shop/paths'
import type { Recording } from '../../gallery/recording'
import type { GalleryState } from '../../gallery/state'
import { longNames } from '../../gallery/troubles'

type Answers = ReturnType<NonNullable<GalleryState['shop']>>

/** An open shop with one production, whose dates are in every state. */
function openShop({ seated, basket: recorded }: Recording) {
  const { event } = seated.value
  const { eventId: productionId, start } = event
  const dates: Partial<ShopPerformance>[] = [
    { eventId: event.eventId },
    { state: 'sold-out', mayReturn: true },
    { state: 'sold-out' },
    { state: 'not-yet', opensAt: start },
    { state: 'closed' },
    { state: 'cancelled' },
  ]
  const performances = dates.map((date, n): ShopPerformance => {
    const day = new Date(Date.parse(start) + n * 86_400_000).toISOString()
    return {
      ...event,
      productionId,
      eventId: `date-${n}`,
      start: day,
      state: 'on-sale',
      fromMinor: 18_00,
      ...date,
    }
  })
  const production = { ...event, description: '', productionId, performances }
  const basket = { ...recorded, feeMinor: 4_50, addedTaxes: [], deadlineInMs: 600_000, canExtend: true }
  return {
    venue: {
      name: 'Hafenbühne',
      addressLine: 'Hafenweg 12, Kiel',
      timeZone: 'UTC',
      accent: '#8a1c3b',
      phone: '0431 555 0100',
      hours: '10–18',
      placesAtMost: 10,
      donationsMinor: [2_00, 5_00],
      hasTerms: true,
      hasPrivacy: true,
      isOpen: true,
      isPractice: false,
      takesCodes: true,
    },
    visit: { basket, orders: [] },
    programme: { productions: [production] },
    production,
    quote: {
      ...basket,
      discounts: [],
      donationMinor: 0,
      giftMinor: 20_00,
      cardMinor: basket.totalMinor - 20_00,
    },
  } satisfies Answers
}

/** @param differences the responses that differ from those of the open shop */
export const inShop = (
  path: string,
  shows: GalleryState['shows'],
  differences?: (usual: ReturnType<typeof openShop>, recording: Recording) => Answers,
): GalleryState => ({
  path,
  shows,
  shop: recording => ({ ...openShop(recording), ...differences?.(openShop(recording), recording) }),
})

const withOrder = (payment: ShopOutput<'order'>['payment'], shows: GalleryState['shows']) =>
  inShop(
    shopPaths.order('token'),
    shows,
    (
      { visit: { basket } },
      {
        seated: {
          value: { event },
        },
      },
    ) => ({
      visit: { orders: [] },
      order: {
        ...basket,

        number: 'T02-000017',
        code: '',
        at: event.start,
        hasRunOut: false,
        mayCancel: false,
        giftMinor: 0,
        isEmailed: true,
        goneLines: [],
        givenBackMinor: 0,
        dueBack: [],
        payment,
        status: payment === 'paid' ? 'sold' : 'reserved',
        payUrl: payment === 'unpaid' ? '/' : undefined,
        performances: [{ ...event, state: 'coming', mayGiveUp: false }],
        lines: basket.lines.map(line => ({
          ...line,
          doorCode: payment === 'paid' ? testTicketCode : undefined,
        })),
      },
    }),
  )

/** The page of the recorded performance. @param now how it differs from one that is on sale */
const withSeats = (shows: GalleryState['shows'], now: Partial<ShopPerformance> = {}, hasBasket = false) =>
  inShop(shopPaths.performance(':seated'), shows, ({ production, visit }, { seated: { value: seats } }) => {
    const performance = { ...production.performances[0], ...now } as ShopPerformance
    const states = Object.fromEntries(
      seats.areas.map(({ area, states }) => [area.areaId, states.replace(/[hrb]/g, 's')]),
    )
    return {
      visit: hasBasket ? visit : { orders: [] },
      performance: { performance, seats, companionPrices: {} },
      availability: { performance, states, onSale: seats.ticketTypes.map(({ type }) => type) },
    }
  })

const { programme, checkout } = shopPaths
const production = inShop(shopPaths.production(':seated'), ({ shopText }) => shopText.states.mayReturn.next)

export const states: Record<string, GalleryState> = {
  'shop/checkout': inShop(checkout, ({ shopText }) => shopText.checkout.leftToPay),
  'shop/basket-ending': inShop(
    checkout,
    ({ shopText }) => shopText.basket.extend,
    ({ visit }) => ({
      visit: { ...visit, basket: { ...visit.basket, deadlineInMs: 90_000 } },
    }),
  ),
  'shop/programme': inShop(programme, ({ shopText }) => shopText.dates.count(5)),
  'shop/closed': inShop(
    programme,
    ({ shopText }) => shopText.problems.plain.SHOP_CLOSED.what,
    ({ venue }) => ({
      venue: { ...venue, isOpen: false },
      visit: { orders: [] },
      programme: { productions: [] },
    }),
  ),
  'shop/production': production,
  'shop/long-names': { ...production, names: longNames },
  'shop/how-many': withSeats(({ guestText }) => guestText.event.howMany),
  'shop/seating-plan': withSeats(({ guestText }) => guestText.seats.taken, {}, true),
  'shop/sold-out': withSeats(({ shopText }) => shopText.states['sold-out'].next, { state: 'sold-out' }),
  'shop/tickets': withOrder('paid', ({ shopText }) => shopText.order.pdf),
  'shop/unpaid': withOrder('unpaid', ({ shopText }) => shopText.order.pay),
  'shop/confirming': withOrder('confirming', ({ shopText }) => shopText.order.confirming.next),
  'shop/find-tickets': inShop(shopPaths.findTickets, ({ shopText }) => shopText.find.how),
  'shop/not-found': inShop('/nowhere', ({ shopText }) => shopText.notFound.next),
  'shop/offline': { path: programme, shop: () => ({}), shows: ({ shopText }) => shopText.retrying },
}
