import type { CardOutcome, CardStatus, NotDone } from '#shared/cards/card-terminal'

/** A request to a card terminal. */
export interface Task {
  does: 'charge' | 'give-back' | 'close-day'
  /** 0 for an end-of-day task. */
  amountMinor: number
  currency: string
  /** The reference of a charge that the terminal can reverse instead of making a refund. */
  reverses?: string | undefined
  /** For a Stripe reader: the metadata of the PaymentIntent or refund. */
  metadata?: Record<string, string>
  /** For a refund at a Stripe reader: the payment to refund. */
  intentId?: string
}

/** A terminal's state just before a task. The driver can use it later to determine whether the task was carried out. */
export interface CardTraceMark {
  deviceId: string
  /** The number of the terminal's last transaction, if it reports one. */
  trace?: number | undefined
  /** For a Stripe reader: the PaymentIntent that decides the outcome. */
  intentId?: string
}

export interface CardListener {
  status(status: CardStatus): void
  /** A complete receipt for the till's printer, with its lines already padded with spaces. */
  receipt(lines: string[]): void
}

export interface TaskListener extends CardListener {
  /** Asks the terminal to stop. */
  abort: AbortSignal
  /** Asks a Stripe reader to let the cashier key in the card's details instead. */
  byPhone?: AbortSignal
  /** The task is sent only after this has resolved. */
  beginning(mark: CardTraceMark): Promise<void>
}

/** The terminal did not respond, but might have carried out the task. The outcome can be queried later. */
export const noAnswer = { is: 'no-answer' } as const
export type CardResponse = CardOutcome | typeof noAnswer

/** Implements one protocol for one card terminal. Each call opens and closes its own connection. */
export interface Driver {
  signOn(currency: string): Promise<{ is: 'ready'; deviceId: string } | NotDone>
  carryOut(task: Task, listener: TaskListener): Promise<CardResponse>
  /** Queries the outcome of a task that got no response. Valid only if no other task has been sent since. */
  findOut(task: Task, before: CardTraceMark, listener: CardListener): Promise<CardResponse>
}
