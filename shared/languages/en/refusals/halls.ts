import type { RefusalData } from '../../../contract/refusals'
import type { hallRefusals } from '../../../halls/refusals'
import type { RefusalTexts } from '../../sentence'
import { counted, isOne, listOf } from '../format'

const notMoved = ({ count: n, names }: RefusalData<'NOT_MOVED'>) => {
  const whose = names.length > 5 ? `${names.slice(0, 5).join(', ')}…` : listOf(names)
  const places = `${counted(n, 'affected seat')} ${isOne(n) ? 'is' : 'are'}`
  return {
    held: { what: `${places} being sold at ${whose}.`, next: 'Wait until that sale is finished.' },
    'missing-sale': {
      what: `${places} being held for a missing sale.`,
      next: 'An admin must resolve it under Recovery conflicts first.',
    },
    standing: {
      what: `${counted(n, 'ticket')} for ${whose} ${isOne(n) ? 'is' : 'are'} already booked, which is more than the new plan allows.`,
      next: 'Exchange or refund those tickets first, or increase the area’s capacity.',
    },
    'no-seats': {
      what: `There are no seats left for ${counted(n, 'customer')}: ${whose}.`,
      next: 'Release held seats, or exchange or refund those tickets first.',
    },
    changed: {
      what: 'This performance has just been changed by a sale or by another manager.',
      next: 'Nothing was moved. Review the move and try again.',
    },
    'too-many': {
      what: 'Too many seats would change at once.',
      next: 'Nothing was moved. Publish the changes in stages, and move the performance after each one.',
    },
    moving: {
      what: 'Customers from the previous move are still being reseated.',
      next: 'Wait a few seconds.',
    },
    cancelled: { what: 'This performance is cancelled.', next: 'Its seating plan cannot be changed.' },
    retired: { what: 'This version is no longer published.', next: 'Choose the published version.' },
  }
}

export const hallSentences: RefusalTexts<typeof hallRefusals> = {
  HALL_TAKEN: ({ name }) => ({
    what: name ? `${name} is editing this hall.` : 'Another window has taken over this hall.',
    next: 'Nothing was saved. Choose “Take over” on the plan to continue.',
  }),
  HALL_IN_USE: ({ name, performances }) => ({
    what: `${performances} ${isOne(performances) ? 'performance uses' : 'performances use'} ${name}.`,
    next: 'Nothing was changed. Retire its published versions instead.',
  }),
  PLAN_UNFIT: () => ({
    what: 'This plan cannot be published as it is.',
    next: 'See the message below the plan for details.',
  }),
  NOT_MOVED: obstacle => notMoved(obstacle)[obstacle.kind],
}
