import { capability, type Terminal } from '../../terminal/capability'
import type { Routes } from '../../terminal/routes'
import type { EventService } from '../events'
import { onceSwitchedOn, type SettingsService } from '../settings'
import type { CancellationDependencies } from './parts'
import { shiftDeadlines } from './postponing'
import { createCancelling } from './service'

export type { MailTimes } from './concerned'
export type { AfterRebooking, Cancelling } from './service'

export const cancellingCapability = capability({
  alsoIn: ['training'],
  start: (
    terminal: Terminal &
      Pick<CancellationDependencies, 'customers' | 'orders' | 'selling'> & {
        settings: SettingsService
        events: EventService
      },
  ) => {
    terminal.events.onNewStart((by, event, from) =>
      shiftDeadlines(terminal, { name: by.username, ...by, approvedBy: undefined }, event, from),
    )
    return { cancelling: createCancelling(terminal) }
  },
  // An older till would not know that customers are entitled to a refund.
  routes: ({ cancelling, settings }): Routes<'cancelling'> => ({
    cancelling: {
      ...cancelling,
      postpone: onceSwitchedOn(settings, cancelling.postpone),
      toGiftCard: (by, step) =>
        (step.creditMinor
          ? onceSwitchedOn(settings, cancelling.toGiftCard, 'entries')
          : cancelling.toGiftCard)(by, step),
    },
  }),
})
