import { type ApiKey, actorOf } from '#shared/api/api-keys'
import { apiError } from '#shared/api/http/errors'
import type { ApiHold, WantedTickets } from '#shared/api/http/sales'
import { newId } from '#shared/base/ids'
import { Refusal } from '#shared/contract/refusals'
import { addedTaxMinor } from '#shared/orders/extras'
import { sum } from '#shared/orders/worth'
import { channelOf, charged } from '#shared/selling/charges'
import type { PlaceSelection } from '#shared/selling/contract'
import type { StoredBasket } from '../../data/keyspace'
import { type ReplicaState, venueCharges } from '../../data/replica'
import { discountsOf, type Unattended, type UsableVoucher } from '../selling'
import { basketsOf, isRevoked } from './keys'
import { publishedInventory } from './programme'

/* A hold is a basket on an unattended terminal. Its id is the order id, which stays the same when the basket moves. */

const basketOf = (state: ReplicaState, key: ApiKey, holdId: string) =>
  basketsOf(state, key).find(({ orderId }) => orderId === holdId)

/** @throws Refusal `HOLD_EXPIRED` */
function requireBasket(state: ReplicaState, key: ApiKey, holdId: string): StoredBasket {
  const basket = basketOf(state, key, holdId)
  if (!basket) throw new Refusal('HOLD_EXPIRED', { stillFree: [], gone: [] })
  return basket
}

function shown(state: ReplicaState, basket: StoredBasket, vouchers: UsableVoucher[] = []): ApiHold {
  const { orderId, openUntil, currency, lines, seller } = basket
  const discounts = discountsOf(vouchers, lines)
  const bill = charged({ currency, lines, discounts, channel: channelOf(seller) }, venueCharges(state))
  const tickets = lines.map(line => ({
    ...line,
    eventStart: state.inventories.get(line.eventId)?.event?.value.start ?? line.eventStart,
  }))
  return {
    holdId: orderId,
    until: openUntil,
    currency,
    totalMinor: bill.totalMinor,
    addedTaxMinor: addedTaxMinor(bill.lines),
    ...(vouchers.length > 0 && { discountMinor: sum(discounts.map(({ amountMinor }) => amountMinor)) }),
    tickets,
  }
}

/** @throws Refusal `HOLD_EXPIRED` */
export const readHold = (
  state: ReplicaState,
  key: ApiKey,
  holdId: string,
  vouchers?: UsableVoucher[],
): ApiHold => shown(state, requireBasket(state, key, holdId), vouchers)

export interface HoldRequest {
  holdId: string
  tickets: WantedTickets
}

/** Holds all the places or none. If a hold with this id already exists, returns that hold. */
export async function hold(
  terminal: Unattended,
  key: ApiKey,
  { holdId, tickets }: HoldRequest,
): Promise<ApiHold> {
  const { selling, replica } = terminal
  const known = basketOf(replica.state, key, holdId)
  if (known) return shown(replica.state, known)
  const request = { basketId: newId(), orderId: holdId, wanted: wantedOf(replica.state, tickets) }
  return unlessRevoked(terminal, key, await selling.hold(actorOf(key), request))
}

/** Replaces a hold's places in one transaction, so a refusal leaves the hold unchanged. The expiry time stays the same. */
export async function changeHold(
  terminal: Unattended,
  key: ApiKey,
  { holdId, tickets }: HoldRequest,
): Promise<ApiHold> {
  const { selling, replica } = terminal
  const wanted = wantedOf(replica.state, tickets)
  const basketId = await fetchHold(terminal, key, holdId)
  const request = { basketId, orderId: holdId, wanted, instead: 'all' as const }
  return unlessRevoked(terminal, key, await selling.hold(actorOf(key), request))
}

/** @throws Refusal `HELD_LONG_ENOUGH` */
export async function extendHold(terminal: Unattended, key: ApiKey, holdId: string): Promise<ApiHold> {
  const ids = { basketId: await fetchHold(terminal, key, holdId), newBasketId: newId() }
  return unlessRevoked(terminal, key, await terminal.selling.baskets.extend(actorOf(key), ids))
}

/** Releases a hold that was written while its API key was being revoked. */
async function unlessRevoked(
  { selling, replica }: Unattended,
  key: ApiKey,
  { stored, modRevision }: { stored: StoredBasket; modRevision: number },
): Promise<ApiHold> {
  await replica.reached(modRevision)
  if (!isRevoked(replica.state, key)) return shown(replica.state, stored)
  await selling.release(stored.basketId)
  throw apiError('KEY_UNKNOWN')
}

/** Tickets of the same type are requested together, so that an adult and a child get adjacent seats. */
function wantedOf(state: ReplicaState, tickets: WantedTickets): PlaceSelection[] {
  const together = new Map<string, PlaceSelection & { pick: 'best' }>()
  const others: PlaceSelection[] = []
  for (const ticket of tickets) {
    const { eventId, ticketType, priceType } = ticket
    const type = publishedInventory(state, eventId).inventory.ticketTypes.get(ticketType)?.value
    if ('slot' in ticket) others.push({ pick: 'slot', ...ticket })
    else if (type?.sells.by !== 'zones') others.push({ pick: 'any', ...ticket })
    else {
      const name = `${eventId}:${ticketType}`
      const priceTypes = [...(together.get(name)?.priceTypes ?? []), ...Array(ticket.count).fill(priceType)]
      together.set(name, { pick: 'best', eventId, ticketType, priceTypes, count: priceTypes.length })
    }
  }
  return [...others, ...together.values()]
}

/** Releases a hold, whichever till has it. A hold that has already ended counts as released. */
export async function release({ selling, replica, terminalId }: Unattended, key: ApiKey, holdId: string) {
  const basket = basketOf(replica.state, key, holdId)
  if (basket?.terminalId === terminalId) await selling.release(basket.basketId)
  else if (basket) await selling.baskets.free(actorOf(key), basket)
}

/** Moves a hold to this terminal so that it can be sold. @returns its basket id on this terminal */
export async function fetchHold(
  { selling, replica, terminalId: here }: Unattended,
  key: ApiKey,
  holdId: string,
): Promise<string> {
  const { terminalId, basketId } = requireBasket(replica.state, key, holdId)
  if (terminalId === here) return basketId
  const move = { terminalId, basketId, newBasketId: newId(), orderId: holdId, keepsEnd: true }
  return (await selling.baskets.takeOver(actorOf(key), move)).stored.basketId
}
