import { grantLease } from '../etcd'
import type { SellingRuleFilter } from '../rules'
import { key, type ModelBasket, type SellingModelState, type TerminalName, withTill } from '../state'
import { dropTxn, freeTxn, holdTxn, moveTxn } from '../transactions'
import { certainBasket, isIdle, type ModelRequest, plain, seats, send, typeOf } from './request'

/** The lease for a basket that is about to be opened. */
function leaseForNewBasket(
  state: SellingModelState,
  by: TerminalName,
): { state: SellingModelState; lease: number } {
  const { lease } = state.tills[by]
  if (lease !== 0 && state.leases.includes(lease)) return { state, lease }
  const granted = grantLease(state)
  return { state: withTill(granted.state, by, { lease: granted.lease }), lease: granted.lease }
}

function newBasket(
  state: SellingModelState,
  by: TerminalName,
  keeps: SellingRuleFilter,
): { state: SellingModelState; basket: ModelBasket } {
  const leased = leaseForNewBasket(state, by)
  const opened = state.tills[by].opened + 1
  const id = `${by}${keeps('basketIdOnce') ? opened : 1}`
  return {
    state: withTill(leased.state, by, { opened }),
    basket: { id, lines: [], price: 0, revision: 0, lease: leased.lease, outcomeUnknown: false },
  }
}

export function hold(by: TerminalName, ...slots: number[]): ModelRequest {
  return {
    says: `${by} holds ${seats(slots)}`,
    begin(state, keeps) {
      const type = typeOf(state)
      const known = certainBasket(state, by)
      if (!isIdle(state, by) || (state.tills[by].basket && !known) || !type || type.cancelled)
        return undefined
      if (known && slots.some(slot => known.lines.includes(slot))) return undefined
      const manualTicket = known ? { state, basket: known } : newBasket(state, by, keeps)
      const leased = known && !keeps('basketKeepsLease') ? grantLease(manualTicket.state) : undefined
      const after: ModelBasket = {
        ...manualTicket.basket,
        ...(leased && { lease: leased.lease }),
        lines: [...manualTicket.basket.lines, ...slots],
        price: type.price,
      }
      const from = leased?.state ?? manualTicket.state
      return send(from, by, {
        says: this.says,
        txn: holdTxn(keeps, from, after, slots),
        purpose: { step: 'basket', after, opens: !known },
      })
    },
  }
}

/** Removes slots from the terminal's basket. Removing all slots releases the basket. */
export function drop(by: TerminalName, ...slots: number[]): ModelRequest {
  return {
    says: `${by} removes ${seats(slots)} from its basket`,
    begin(state, keeps) {
      const basket = certainBasket(state, by)
      if (!basket || !slots.every(slot => basket.lines.includes(slot))) return undefined
      const after = { ...basket, lines: basket.lines.filter(slot => !slots.includes(slot)) }
      return send(state, by, {
        says: this.says,
        txn: dropTxn(keeps, after, slots),
        purpose: { step: 'basket', after: after.lines.length > 0 ? after : undefined, opens: false },
      })
    },
  }
}

/** Moves the other terminal's basket to this terminal, through a supervisor's action or a recall. */
export function takeOver(by: TerminalName, from: string): ModelRequest {
  return {
    says: `${by} takes over basket ${from}`,
    begin(state, keeps) {
      const entry = state.keys[key.basket(from)]
      if (!isIdle(state, by) || state.tills[by].basket || entry?.value.is !== 'basket') return undefined
      const fresh = newBasket(state, by, keeps)
      const { lines, price } = entry.value
      const lease = keeps('moveOnNewLease') ? fresh.basket.lease : entry.lease
      const after = { ...fresh.basket, lines, price, lease }
      return send(fresh.state, by, {
        says: this.says,
        txn: moveTxn(keeps, { id: from, entry }, after),
        purpose: { step: 'basket', after, opens: true },
      })
    },
  }
}

export const freeOne = (by: TerminalName, basket: string, slot: number): ModelRequest =>
  plain(by, `releases seat ${slot} from basket ${basket} as a supervisor`, (state, keeps) => {
    const entry = state.keys[key.basket(basket)]
    return entry?.value.is === 'basket' && entry.value.lines.includes(slot)
      ? freeTxn(keeps, basket, entry, entry.value.lines, slot)
      : undefined
  })
