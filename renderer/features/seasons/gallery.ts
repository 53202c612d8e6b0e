import { Refusal } from '#shared/contract/refusals'
import type { Renewed, SeasonProposal, Subscriber } from '#shared/seasons/contract'
import type { Package } from '#shared/seasons/package'
import type { Recording } from '../../gallery/recording'
import type { GalleryState } from '../../gallery/state'
import { seasonTicketPath } from '../../ui/paths'
import { paymentsWith } from '../payments/examples'
import { packagePath, packagesPath } from './office/paths'

const eventIds = ['kestrel-singers', 'salt-road-1', 'ferry', 'darragh-quintet', 'harbour-sinfonia']
const prices = [
  { zone: 'Zone A', priceType: 'adult', priceName: 'Adult', priceMinor: 170_00 },
  { zone: 'Zone A', priceType: 'concession', priceName: 'Concession', priceMinor: 136_00 },
  { zone: 'Zone B', priceType: 'adult', priceName: 'Adult', priceMinor: 140_00 },
]
const terms = { currency: 'EUR', eventIds, prices, isOnSale: true }
const packages: Package[] = [
  { ...terms, packageId: 'spring', name: 'Premieren 2026', follows: 'autumn' },
  { ...terms, packageId: 'three', name: 'Wahlabo', choose: 3 },
  { ...terms, packageId: 'autumn', name: 'Premieren 2025', isOnSale: false },
]

const seat = (number: number) => ({
  areaId: 'stalls-centre',
  slot: 60 + number,
  areaName: 'Stalls centre',
  placeLabel: `Row E, seat ${number}`,
})
const person = { priceName: 'Adult', zone: 'Zone A', priceMinor: 170_00, singlesMinor: 210_00 }
const proposal: SeasonProposal = {
  people: [7, 8].map(number => ({
    ...person,
    seat: seat(number),
    oddNights: [{ ...seat(number + 2), eventId: 'ferry' }],
  })),
}

const subscribers = (
  [
    ['Bríd Ahern', 'renewed'],
    ['Maura Cotter', 'waiting'],
    ['Tom Lucey', 'new'],
    ['Con Tansey', 'lost'],
  ] as const
).map(
  ([name, state], n): Subscriber => ({
    name,
    state,
    orderId: name,
    seats: [`Stalls centre, Row E, seat ${n + 1}`],
  }),
)
const figures = { sold: 2, renewed: 1, new: 1, waiting: 1, lost: 1, salesMinor: 340_00, openMinor: 170_00 }
const before = { sold: 3, renewed: 0, new: 3, waiting: 0, lost: 0, salesMinor: 480_00, openMinor: 0 }

const foreseen: Renewed = {
  held: 1,
  owners: 1,
  extended: 0,
  moved: [],
  unwritten: [{ name: 'Con Tansey', orderId: 'Con Tansey' }],
  notRenewed: [],
}

const mapOf = ({ seated: { value } }: Recording) => ({
  eventId: value.event.eventId,
  areas: Object.fromEntries(
    value.areas.map(({ area: { areaId, capacity } }) => [
      areaId,
      '--aaaamm-aaaaaa--m-'.repeat(capacity).slice(0, capacity),
    ]),
  ),
})
const withMap = (recording: Recording) =>
  Object.assign(recording.answers, { 'seasons.map': mapOf(recording) })

const listed = { 'seasons.list': { packages, priceTypes: ['adult', 'child', 'concession'] } }
const sale = {
  path: seasonTicketPath,
  role: 'cashier',
  change: withMap,
  keys: ['F1', 'F1'],
} satisfies Partial<GalleryState>
const soldOut = { reason: 'sold-out', name: 'Ferry' } as const

export const states: Record<string, GalleryState> = {
  'season-ticket/full': {
    ...sale,
    answers: { ...listed, 'seasons.propose': proposal },
    shows: ({ seasonsText }) => seasonsText.sale.seats.most,
  },
  'season-ticket/empty': {
    path: seasonTicketPath,
    answers: { 'seasons.list': { packages: [], priceTypes: [] } },
    shows: ({ seasonsText }) => seasonsText.sale.none,
  },
  'season-ticket/failing': {
    ...sale,
    answers: { ...listed, 'seasons.propose': new Refusal('SEASON_REFUSED', soldOut) },
    shows: ({ refusalText }) => refusalText.SEASON_REFUSED(soldOut).what,
  },
  'packages/full': { path: packagesPath, answers: listed, shows: ({ seasonsText }) => seasonsText.any(3, 5) },
  'packages/empty': {
    path: packagesPath,
    answers: { 'seasons.list': { packages: [], priceTypes: [] } },
    shows: ({ seasonsText }) => seasonsText.packages.none,
  },
  'packages/form': {
    path: `${packagePath('spring')}/change`,
    answers: {
      ...listed,
      'seasons.zones': {
        prices: prices.map(price => ({ ...price, singlesMinor: price.priceMinor + 40_00 })),
      },
    },
    shows: ({ seasonsText }) => seasonsText.form.pricesHint,
  },
  'packages/subscribers': {
    path: packagePath('spring'),
    answers: {
      ...listed,
      'seasons.subscribers': { subscribers, figures, before },
      'seasons.foresee': foreseen,
    },
    shows: () => 'Tansey, Con',
  },
  'packages/links': {
    path: packagePath('spring'),
    answers: {
      ...listed,
      ...paymentsWith({}),
      'seasons.subscribers': { subscribers, figures, before },
      'seasons.foresee': foreseen,
    },
    shows: ({ stripeText }) => stripeText.manyLinks.send,
  },
  'packages/failing': {
    path: packagePath('gone'),
    answers: listed,
    shows: ({ seasonsText }) => seasonsText.packages.notFound,
  },
}
