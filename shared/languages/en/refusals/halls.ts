import type { RefusalData } from '../../../contract/refusals'
import type { hallRefusals } from '../../../halls/refusals'
import type { Sentences } from '../../sentence'
import { counted, isOne, listOf } from '../format'

const notMoved = ({ count: n, names }: RefusalData<'NOT_MOVED'>) => {
  const whose = names.length > 5 ? `${names.slice(0, 5).join(', ')}…` : listOf(names)
  const places = `${counted(n, 'place')} that would change ${isOne(n) ? 'is' : 'are'}`
  return {
    held: { what: `${places} being sold at ${whose}.`, next: 'Wait until that sale has ended.' },
    'missing-sale': {
      what: `${places} kept for a missing sale.`,
      next: 'An admin must first decide about it.',
    },
    standing: {
      what: `${counted(n, 'place')} in ${whose} ${isOne(n) ? 'is' : 'are'} taken, more than the new plan has there.`,
      next: 'Exchange or refund those tickets first, or give the area more places.',
    },
    'no-seats': {
      what: `No seats are left for ${counted(n, 'guest')}: ${whose}.`,
      next: 'Release held seats, or exchange or refund those tickets first.',
    },
    changed: {
      what: 'A sale or another manager has changed this performance meanwhile.',
      next: 'Nothing was moved. Check it again.',
    },
    'too-many': {
      what: 'Too many places would change at once.',
      next: 'Nothing was moved. Publish a part of the change, move the performance, and repeat.',
    },
    moving: { what: 'The guests of the last move are still being seated.', next: 'Wait a few seconds.' },
    cancelled: { what: 'This performance is cancelled.', next: 'It stays on its plan.' },
    retired: { what: 'This version is no longer published.', next: 'Choose the published version.' },
  }
}

export const hallSentences: Sentences<typeof hallRefusals> = {
  HALL_TAKEN: ({ name }) => ({
    what: name ? `${name} is editing this hall.` : 'Another window has taken over this hall.',
    next: 'Nothing was saved. Choose “Take over” on its plan to continue.',
  }),
  HALL_IN_USE: ({ name, performances }) => ({
    what: `${performances} ${isOne(performances) ? 'performance uses' : 'performances use'} ${name}.`,
    next: 'Nothing was changed. Retire its published versions instead.',
  }),
  PLAN_UNFIT: () => ({
    what: 'This plan cannot be published as it is.',
    next: 'The line under the plan says what is wrong.',
  }),
  NOT_MOVED: obstacle => notMoved(obstacle)[obstacle.kind],
}
