import { z } from 'zod'
import { id } from '../base/ids'
import { reads, writes } from '../contract/procedure'
import { refusing } from '../contract/refusals'
import { instant } from '../events/event'
import { seatKind } from '../halls/seat-kind'
import { basket } from '../selling/contract'
import { packageLimits, packageTerms, seasonPackage } from './package'

const ofPackage = z.strictObject({ packageId: id })
const eventIds = z.array(id).min(1).max(packageLimits.listed)
const forDates = ofPackage.extend({ eventIds })

/** Who wants the package, and where they want to sit. Without a wish, they get the best seats. */
const seasonRequest = forDates.extend({
  /** One for each person. */
  priceTypes: z.array(id).min(1).max(packageLimits.people),
  zone: z.string().max(80).optional(),
  /** A seat on the plan of the first date. The others sit beside it. Its `name` finds it also when another date comes first. */
  at: z
    .strictObject({ areaId: id, slot: z.number().int().min(0), name: z.string().max(200).optional() })
    .optional(),
})
export type SeasonRequest = z.infer<typeof seasonRequest>

const seat = z.looseObject({
  areaId: z.string(),
  slot: z.number().optional(),
  areaName: z.string(),
  placeLabel: z.string(),
  kind: seatKind.optional(),
})

const proposal = z.looseObject({
  people: z.array(
    z.looseObject({
      priceName: z.string(),
      zone: z.string(),
      priceMinor: z.number(),
      /** What the same tickets cost one by one. */
      singlesMinor: z.number(),
      /** As the first date's plan has it. A standing place has no `slot`. */
      seat,
      /** The dates on which that seat is taken or missing, with the nearest free one. */
      oddNights: z.array(seat.extend({ eventId: z.string() })),
    }),
  ),
})
export type SeasonProposal = z.infer<typeof proposal>

/** What the map says of a seat: it is not to be had, free on most dates, or free on all. */
export const seatStates = { none: '-', most: 'm', all: 'a' } as const

const subscriber = z.looseObject({
  /** Absent for an order without a name, or whose customer was erased. */
  name: z.string().optional(),
  username: z.string().optional(),
  email: z.string().optional(),
  phone: z.string().optional(),
  /** Of each order that has one of the seats. */
  number: z.string().optional(),
  /** The package's dates that one of these season tickets never had, because they were added later. */
  lacks: z.array(z.string()).optional(),
  /** The dates on which a seat is not the usual one. Its `zone` is there if that differs too. */
  otherSeats: z
    .array(z.looseObject({ eventStart: instant, seat: z.string(), zone: z.string().optional() }))
    .optional(),
  /** Somebody else whose seats this renewal has, because a merge was undone since. */
  seatsOf: z.string().optional(),
  /** Of a lost subscriber: they had no reservation, let its deadline pass, or had one and gave it up. */
  offer: z.enum(['not-made', 'missed', 'made']).optional(),
  hasDeposit: z.boolean().optional(),
  /** The email about their reservation was refused. */
  hasBounced: z.boolean().optional(),
  state: z.enum(['renewed', 'new', 'waiting', 'lost']),
  /** One for each season ticket. Those of a lost subscriber are last season's. */
  seats: z.array(z.string()),
  orderId: z.string(),
})
export type Subscriber = z.infer<typeof subscriber>

/** Each figure counts season tickets. */
const figures = z.looseObject({
  sold: z.number(),
  renewed: z.number(),
  new: z.number(),
  waiting: z.number(),
  lost: z.number(),
  salesMinor: z.number(),
  /** What the unpaid ones will bring. */
  openMinor: z.number(),
})
export type SeasonFigures = z.infer<typeof figures>

const notRenewed = z.looseObject({
  name: z.string().optional(),
  orderId: z.string(),
  /** The seats that `why` is true of. An owner gets all her seats or none, so `others` more were not reserved. */
  seats: z.array(z.string()),
  others: z.number(),
  why: z.enum(['no-name', 'declined', 'bought', 'unpaid', 'no-price', 'no-seats']),
})
export type NotRenewed = z.infer<typeof notRenewed>

const owner = z.looseObject({ name: z.string(), orderId: z.string() })

const renewed = z.looseObject({
  /** Season tickets, and their owners. */
  held: z.number(),
  owners: z.number(),
  /** Earlier renewals that now have this deadline. */
  extended: z.number(),
  /** The owners with another seat on some date, and those who get no email. */
  moved: z.array(owner),
  unwritten: z.array(owner),
  notRenewed: z.array(notRenewed),
})
export type Renewed = z.infer<typeof renewed>

const cannotSeat = refusing('SEASON_REFUSED', 'NOT_FOUND', 'NOT_ON_SALE', 'LIMIT_EXCEEDED')

export const seasonsContract = {
  list: reads('cashier')
    .input(z.strictObject({}))
    .output(
      z.looseObject({
        packages: z.array(seasonPackage),
        /** The venue's price types, in the order of their keys. */
        priceTypes: z.array(z.string()),
      }),
    ),
  /** The zones that all these dates have, and for each price type what one ticket of each date costs together. */
  zones: reads('manager')
    .input(z.strictObject({ eventIds }))
    .output(
      z.looseObject({
        prices: z.array(
          z.looseObject({
            zone: z.string(),
            priceType: z.string(),
            priceName: z.string(),
            singlesMinor: z.number(),
          }),
        ),
        /** Without any price: the fewest dates that must go, so that the others have one. */
        odd: z.array(z.string()).optional(),
      }),
    )
    .errors(refusing('NOT_FOUND')),
  /** Makes or changes a package. `seen` is what the form began with. Season tickets that are sold stay as they are. */
  set: writes('manager')
    .input(ofPackage.extend({ operationId: id, seen: packageTerms.optional(), wanted: packageTerms }))
    .output(z.looseObject({}))
    .errors(refusing('SEASON_REFUSED', 'NOT_FOUND', 'ONE_CURRENCY', 'LIMIT_EXCEEDED')),
  remove: writes('manager').input(ofPackage).output(z.looseObject({})).errors(refusing('SEASON_REFUSED')),

  /** The plan of the earliest date, with one of `seatStates` for each slot. */
  map: reads('cashier')
    .input(forDates)
    .output(z.looseObject({ eventId: z.string(), areas: z.record(z.string(), z.string()) }))
    .errors(cannotSeat),
  propose: reads('cashier').input(seasonRequest).output(proposal).errors(cannotSeat),
  /**
   * Takes all tickets of a proposal into a basket, or none. The package's dates need not be on general sale yet.
   * Refused with `SEAT_TAKEN` unless the places are those of `seen`.
   */
  hold: writes('cashier')
    .input(
      seasonRequest.extend({ basketId: id, orderId: id, isOnCard: z.boolean(), seen: proposal.optional() }),
    )
    .output(basket)
    .errors({
      ...cannotSeat,
      ...refusing('SEAT_TAKEN', 'SOLD_OUT', 'ONE_CURRENCY', 'BASKET_CHANGED', 'BASKET_TAKEN', 'HOLD_EXPIRED'),
    }),

  /** What `renew` would do now. It writes nothing. */
  foresee: reads('manager').input(ofPackage).output(renewed).errors(cannotSeat),
  /**
   * Reserves last season's seats for their owners until a deadline, and writes to them. Called again, it goes on with those
   * who have had no reservation or have missed its deadline, and extends the open ones to a later deadline.
   */
  renew: writes('manager')
    .input(ofPackage.extend({ until: instant }))
    .output(renewed)
    .errors({ ...cannotSeat, ...refusing('IN_THE_PAST') }),
  subscribers: reads('manager')
    .input(ofPackage)
    .output(z.looseObject({ subscribers: z.array(subscriber), figures, before: figures.optional() }))
    .errors(refusing('NOT_FOUND')),
}
