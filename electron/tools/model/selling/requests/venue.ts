import { key, read, type SellingModelState, type TerminalName } from '../state'
import { blockTxn, changePriceTxn, closeSaleTxn, freeBasketsTxn, unblockTxn } from '../transactions'
import { type ModelRequest, plain, timeIsOver, typeOf } from './request'

export const block = (by: TerminalName, slot: number): ModelRequest =>
  plain(by, `blocks seat ${slot}`, state => (isBlocked(state, slot) ? undefined : blockTxn(slot)))

export const unblock = (by: TerminalName, slot: number): ModelRequest =>
  plain(by, `unblocks seat ${slot}`, (state, keeps) =>
    isBlocked(state, slot) ? unblockTxn(keeps, state, slot) : undefined,
  )

/** Releases an expired block. */
export const releaseBlock = (by: TerminalName, slot: number): ModelRequest =>
  plain(by, `removes the expired block on seat ${slot}`, (state, keeps) =>
    isBlocked(state, slot) && timeIsOver(state, by, keeps) ? unblockTxn(keeps, state, slot) : undefined,
  )

const isBlocked = (state: SellingModelState, slot: number) =>
  /^house/.test(read(state, 'claim', key.claim(slot))?.owner ?? '')

export const changePrice = (by: TerminalName): ModelRequest =>
  plain(by, 'raises the price from 1 to 2', state =>
    typeOf(state)?.price === 1 ? changePriceTxn(state) : undefined,
  )

export const closeSale = (by: TerminalName): ModelRequest =>
  plain(
    by,
    'cancels the event and closes sales',
    state => (typeOf(state)?.cancelled ? undefined : closeSaleTxn(state)),
    keeps => (keeps('cancelDeletesBaskets') ? undefined : 'cancellation'),
  )

export const freeBaskets = (by: TerminalName): ModelRequest =>
  plain(
    by,
    'releases the baskets for the cancelled event',
    (state, keeps) =>
      typeOf(state)?.cancelled && keeps('cancelDeletesBaskets') ? freeBasketsTxn(state) : undefined,
    () => 'cancellation',
  )

/** A terminal's clock passes the expiry time of the block or reservation. The clocks may do so in any order. */
export const clockPasses = (by: TerminalName): ModelRequest => ({
  says: `${by}'s clock passes the deadline`,
  begin: state => (state.past.includes(by) ? undefined : { ...state, past: [...state.past, by].sort() }),
})
