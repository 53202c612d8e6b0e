import { Refusal } from '#shared/contract/refusals'
import type { GalleryState } from '../../gallery/state'
import { paymentsWith } from '../payments/examples'
import { exampleList } from './example-lists'

const path = '/tonight/:seated/waiting'

export const states: Record<string, GalleryState> = {
  'waiting/full': {
    path,
    answers: { 'waiting.list': exampleList, ...paymentsWith({}) },
    shows: ({ waitingText }) => waitingText.acts.passOn,
  },
  'waiting/empty': {
    path,
    answers: { 'waiting.list': { ...exampleList, wishes: [] }, 'customers.likelyDoubles': { customers: [] } },
    keys: ['Alt+n'],
    shows: ({ waitingText }) => waitingText.maySitApart,
  },
  'waiting/failing': {
    path,
    answers: {
      'waiting.list': exampleList,
      'waiting.noteCall': new Refusal('WAITING_REFUSED', { reason: 'changed' }),
    },
    keys: ['Alt+c'],
    shows: ({ refusalText }) => refusalText.WAITING_REFUSED({ reason: 'changed' }).what,
  },
}
