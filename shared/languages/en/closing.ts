import { listOf } from './format'

export const closingText = {
  title: 'Stop the box office, or leave it running?',
  body: 'This computer keeps the sales of all tills. They can sell only while it runs, with this window or in the background.',
  selling: (tills: readonly string[]) => `Selling through it now: ${listOf(tills)}.`,
  cardOpen: (orders: readonly string[]) => `A card payment still waits for your answer: ${listOf(orders)}.`,
  unsaved: 'What you typed into a form is not saved yet. It is lost if you stop.',
  /** The name of a basket that was put aside because its window was closed. */
  closedWindow: 'From a closed window',
  stay: 'Keep it open',
  hide: 'Run in the background',
  end: 'Stop every till',
}
