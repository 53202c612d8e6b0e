import type { CardOutcome, CardStatus, NotDone } from '#shared/cards/card-terminal'

/** What a card terminal is asked to do. */
export interface Task {
  does: 'charge' | 'give-back' | 'close-day'
  /** For the end of day: 0. */
  amountMinor: number
  currency: string
  /** The reference of a charge that the terminal may reverse, instead of making a refund. */
  reverses?: string | undefined
}

/** Where a terminal stood just before a task. From it, the driver can later tell whether the task was done. */
export interface CardTraceMark {
  deviceId: string
  /** The number of its last transaction, if it tells. */
  trace?: number | undefined
}

export interface CardListener {
  status(status: CardStatus): void
  /** A whole receipt for the till's printer. Its lines are laid out with spaces. */
  receipt(lines: string[]): void
}

export interface TaskListener extends CardListener {
  /** Asks the terminal to stop. */
  abort: AbortSignal
  /** The task is sent only after this has resolved. */
  beginning(mark: CardTraceMark): Promise<void>
}

/** The terminal may have done the task, and gave no answer. It can be asked later. */
export const noAnswer = { is: 'no-answer' } as const
export type CardResponse = CardOutcome | typeof noAnswer

/** Speaks one protocol with one card terminal. Each call opens a connection of its own, and ends it. */
export interface Driver {
  signOn(currency: string): Promise<{ is: 'ready'; deviceId: string } | NotDone>
  carryOut(task: Task, listener: TaskListener): Promise<CardResponse>
  /** Asks what became of a task that got no answer. No other task may have been sent since. */
  findOut(task: Task, before: CardTraceMark, listener: CardListener): Promise<CardResponse>
}
