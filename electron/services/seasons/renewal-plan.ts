import { isRefusal, Refusal } from '#shared/contract/refusals'
import type { TicketLine } from '#shared/orders/order'
import { seatName } from '#shared/seasons/card'
import type { NotRenewed, Renewed } from '#shared/seasons/contract'
import { type Package, packageLimits } from '#shared/seasons/package'
import { settingOf } from '../../data/replica'
import { nightsOf, type SeasonNight, typeNamed } from './nights'
import { offerTo, type RenewalOffer } from './offer'
import { packageOf, type SeasonDependencies } from './parts'
import { fewestNights, freeNights } from './seating'
import {
  asRenewed,
  type HeldSeasonTicket,
  ownersOf,
  renewableOf,
  type SeasonTicketOwner,
  seatsOf,
} from './subscribers'
import { oddNightsOf, type SeasonAttendee, type SeasonTicket, ticketsFor } from './tickets'

/** The people affected by a renewal. Building the plan writes nothing. */
export interface RenewalPlan {
  pack: Package
  /** The owners who already have the new package, paid or not. */
  served: SeasonTicketOwner[]
  /** Last season's owners, with the season tickets that are still to be renewed. */
  waiting: SeasonTicketOwner[]
  /** The names of those owners' seats, which are never offered to other people as substitutes. */
  spared: ReadonlySet<string>
  /** The result shown to the manager, filled in as the owners are processed. */
  outcome: Renewed
}

/** @throws Refusal `SEASON_REFUSED` unless the package has fixed dates and follows another */
export async function planOf(parts: SeasonDependencies, packageId: string): Promise<RenewalPlan> {
  const pack = packageOf(parts.replica.state, packageId)
  if (!pack.follows || pack.choose) throw new Refusal('SEASON_REFUSED', { reason: 'no-renewal' })
  const [last, served] = await Promise.all([
    ownersOf(parts, packageOf(parts.replica.state, pack.follows)),
    ownersOf(parts, pack),
  ])
  const before = asRenewed(last, served)
  const heldBy = new Map(served.map(({ key, held }) => [key, held]))
  const lacking = await Promise.all(
    before.map(async owner => {
      const has = heldBy.get(owner.key) ?? []
      const isRenewed = ({ usual }: HeldSeasonTicket) =>
        has.some(own => own.usual.season?.renews === usual.season?.holderId)
      const [first, ...more] = renewableOf(owner).filter(ticket => !isRenewed(ticket))
      if (!first || has.some(({ usual }) => !usual.season?.isRenewal)) return []
      const rest: SeasonTicketOwner = { ...owner, held: [first, ...more] }
      if (has.length === 0) return rest
      // An owner who has paid for some seats may have missed the deadline for the others, or acquired them since.
      const offer = await offerTo(parts, pack, owner)
      return rest.held.some(ticket => offer.of(ticket) !== 'made') ? rest : []
    }),
  )
  const waiting = lacking.flat()
  const notRenewed = before.flatMap(owner => [boughtFewer(owner, served), onlyReserved(owner, served)].flat())
  return {
    pack,
    served,
    waiting,
    spared: new Set(waiting.flatMap(renewableOf).map(({ usual }) => seatName(usual))),
    outcome: { held: 0, owners: 0, extended: 0, moved: [], unwritten: [], notRenewed },
  }
}

/** An owner who already bought the package gets no reservation, but is flagged if they bought fewer seats than before. */
function boughtFewer(owner: SeasonTicketOwner, now: readonly SeasonTicketOwner[]): NotRenewed | [] {
  const [had, has] = [renewableOf(owner), now.find(({ key }) => key === owner.key)?.held]
  if (!has || has.length >= had.length || has.some(({ usual }) => usual.season?.isRenewal)) return []
  return { name: owner.name, orderId: has[0].order.orderId, seats: seatsOf(had), others: 0, why: 'bought' }
}

/** These season tickets have not been paid for yet, so they give no right to the seats. */
function onlyReserved(owner: SeasonTicketOwner, now: readonly SeasonTicketOwner[]): NotRenewed | [] {
  const isRenewable = new Set(renewableOf(owner))
  const held = owner.held.filter(ticket => !isRenewable.has(ticket))
  if (!held[0] || now.some(({ key, held: has }) => key === owner.key && has.length >= owner.held.length))
    return []
  return { name: owner.name, orderId: held[0].order.orderId, seats: seatsOf(held), others: 0, why: 'unpaid' }
}

/** Previews the renewal. The names in the result link to last season's orders. */
export async function foresee(parts: SeasonDependencies, packageId: string): Promise<Renewed> {
  const plan = await planOf(parts, packageId)
  const nights = nightsNow(parts, plan.pack)
  const hasMail = settingOf(parts.replica.state, 'mail') !== undefined
  const offers = await Promise.all(
    plan.waiting.map(async owner => ({ owner, offer: await offerTo(parts, plan.pack, owner) })),
  )
  for (const { owner, offer } of offers) {
    const { name = '', email, held } = owner
    const { orderId } = held[0].order
    const wanted = stillWanted(owner, offer)
    const made = !name ? 'no-name' : wanted.length === 0 ? 'declined' : tryOut(plan, nights, wanted)
    if (typeof made === 'string') noteRefused(parts, plan, owner, made)
    else {
      noteHeld(plan, { name, orderId }, made)
      if (!hasMail || !email) plan.outcome.unwritten.push({ name, orderId })
    }
  }
  return plan.outcome
}

/** Last season's tickets whose seats the owner has not given up. */
export const stillWanted = (owner: SeasonTicketOwner, offer: RenewalOffer) =>
  renewableOf(owner).filter(held => offer.of(held) !== 'made')

export function noteHeld(
  { outcome }: RenewalPlan,
  owner: Renewed['moved'][number],
  tickets: SeasonTicket[],
): void {
  outcome.owners++
  outcome.held += tickets.length
  if (tickets.some(ticket => oddNightsOf(ticket).length > 0)) outcome.moved.push(owner)
}

/** Reports the seats that could not be renewed even individually. If no single seat is at fault, reports them all. */
export function noteRefused(
  parts: SeasonDependencies,
  plan: RenewalPlan,
  owner: SeasonTicketOwner,
  why: NotRenewed['why'],
): void {
  const all = renewableOf(owner)
  const faulty = all.filter(held => tryOut(plan, nightsNow(parts, plan.pack), [held]) === why)
  const seats = seatsOf(faulty.length > 0 ? faulty : all)
  const { orderId } = owner.held[0].order
  plan.outcome.notRenewed.push({ name: owner.name, orderId, seats, others: all.length - seats.length, why })
}

type RenewalNights = [SeasonNight, ...SeasonNight[]]

export const nightsNow = (parts: SeasonDependencies, pack: Package): RenewalNights =>
  nightsOf(parts.replica.state, pack, pack.eventIds, parts.clock.now())

/** The holders of these season tickets, in groups whose seats can be held in one step. @throws Refusal `SEASON_REFUSED` */
export function partiesOf(nights: RenewalNights, held: readonly { usual: TicketLine }[]): SeasonAttendee[][] {
  const people = held.map(({ usual }) => personOf(nights, usual))
  const most = Math.floor(packageLimits.places / nights.length)
  return people.flatMap((_, from) => (from % most === 0 ? [people.slice(from, from + most)] : []))
}

/** The new season tickets for `held`, or the reason why there are none. */
function tryOut(
  { pack, spared }: RenewalPlan,
  nights: RenewalNights,
  held: readonly { usual: TicketLine }[],
) {
  try {
    return partiesOf(nights, held).flatMap(people => ticketsFor(pack, nights, people, spared))
  } catch (error) {
    if (isRefusal(error, 'SEASON_REFUSED')) return reasonOf(error)
    throw error
  }
}

/** @throws Refusal `SEASON_REFUSED` if the seat is missing, or taken on most dates */
function personOf(nights: RenewalNights, usual: TicketLine): SeasonAttendee {
  const [first] = nights
  const { priceType = usual.priceType, holderId: renews, card } = usual.season ?? {}
  const person = { priceType, renews, wasCard: card !== undefined }
  const own = first.seat(seatName(usual))
  if (own && freeNights(nights, own) >= fewestNights(nights)) return { ...person, own }
  if (!own && typeNamed(first, usual.ticketName)?.sells.by === 'area')
    return { ...person, zone: usual.ticketName }
  throw new Refusal('SEASON_REFUSED', { reason: 'no-seats' })
}

export const reasonOf = ({ data }: Refusal<'SEASON_REFUSED'>) =>
  data.reason === 'no-price' ? 'no-price' : 'no-seats'
