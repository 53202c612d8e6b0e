import { Refusal } from '#shared/contract/refusals'
import type { GalleryState } from '../../gallery/state'
import { exampleList } from '../waiting/example-lists'

const path = '/tonight/:seated/pick-ups'

export const states: Record<string, GalleryState> = {
  'pick-ups/full': { path, keys: ['ArrowDown'], shows: ({ pickUpsText }) => pickUpsText.acts.extend },
  'pick-ups/offer': {
    path,
    keys: Array(5).fill('ArrowDown'),
    shows: ({ waitingText }) => waitingText.acts.passOn,
  },
  'pick-ups/other-orders': {
    path,
    answers: { 'waiting.list': exampleList },
    pastes: 'Zyx',
    shows: ({ pickUpsText }) => pickUpsText.otherOrders,
  },
  'pick-ups/empty': {
    path,
    answers: { 'pickUps.list': { rows: [], isPrinting: false } },
    shows: ({ pickUpsText }) => pickUpsText.nobody,
  },
  'pick-ups/failing': {
    path,
    answers: { 'pickUps.list': new Refusal('NO_QUORUM', {}) },
    shows: ({ pickUpsText }) => pickUpsText.title,
  },
}
