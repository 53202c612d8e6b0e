import type { SellingRuleFilter } from '../rules'
import {
  idOf,
  key,
  type ModelBasket,
  type ModelMessage,
  type ModelSubject,
  type ModelTxn,
  read,
  type SellingModelState,
  type TerminalName,
  terminalNames,
  withTill,
} from '../state'

/** An action that a person performs once at a terminal. `begin` sends the action's message if the state allows it. */
export interface ModelRequest {
  says: string
  begin(state: SellingModelState, keeps: SellingRuleFilter): SellingModelState | undefined
}

export const seats = (slots: readonly number[]) =>
  slots.length === 1 ? `seat ${slots[0]}` : `seats ${slots.join(', ')}`

export const send = (state: SellingModelState, by: TerminalName, message: ModelMessage): SellingModelState =>
  withTill(state, by, { waiting: message, unanswered: undefined })

export const isIdle = (state: SellingModelState, by: TerminalName) =>
  state.tills[by].status === 'running' && state.tills[by].waiting === undefined

/** The terminal's basket, if the terminal is idle and no change to the basket has an unknown outcome. */
export const certainBasket = (state: SellingModelState, by: TerminalName): ModelBasket | undefined => {
  const { basket } = state.tills[by]
  return isIdle(state, by) && basket && !basket.outcomeUnknown ? basket : undefined
}

export const typeOf = (state: SellingModelState) => read(state, 'type', key.type)

/** Writes the id to the journal before the first message is sent. The cashier then waits for the outcome. */
export function begun(
  state: SellingModelState,
  by: TerminalName,
  matter: ModelSubject,
  keeps: SellingRuleFilter,
): SellingModelState {
  const till = state.tills[by]
  const isKnown = till.journal.some(other => idOf(other) === idOf(matter))
  return withTill(state, by, {
    journal: keeps('journalFirst') && !isKnown ? [...till.journal, matter] : till.journal,
    told: { ...till.told, [idOf(matter)]: 'asked' },
  })
}

export const notice = (says: string, txn: ModelTxn, tells?: string): ModelMessage => ({
  says,
  txn,
  purpose: { step: 'notice', ...(tells && { tells }) },
})

export const timeIsOver = (state: SellingModelState, by: TerminalName, keeps: SellingRuleFilter) =>
  keeps('releaseOnAllClocks')
    ? terminalNames.every(name => state.past.includes(name))
    : state.past.includes(by)

/** A request that only sends a transaction. The cashier gets a confirmation only if `tells` is set. */
export function plain(
  by: TerminalName,
  says: string,
  txn: (state: SellingModelState, keeps: SellingRuleFilter) => ModelTxn | undefined,
  tells?: (keeps: SellingRuleFilter) => string | undefined,
): ModelRequest {
  return {
    says: `${by} ${says}`,
    begin(state, keeps) {
      const made = isIdle(state, by) ? txn(state, keeps) : undefined
      return made && send(state, by, notice(this.says, made, tells?.(keeps)))
    },
  }
}
