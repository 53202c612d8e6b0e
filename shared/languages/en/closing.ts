import { listOf } from './format'

export const closingText = {
  title: 'Closing this window stops every till',
  body: 'This computer runs the cluster’s nodes. The application goes on in the background until you stop it here.',
  selling: (tills: readonly string[]) => `Selling through it now: ${listOf(tills)}.`,
  stay: 'Keep it open',
  hide: 'Run in the background',
  end: 'Stop every till',
}
