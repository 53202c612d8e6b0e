import type { GalleryState } from '../../gallery/state'
import { layout } from '../../gallery/troubles'

export const states: Record<string, GalleryState> = {
  'moves/full': { path: `/manage/halls/move/to/${layout}`, shows: () => 'The Salt Road' },
  'move/full': {
    path: '/manage/halls/move/event/:seated',
    shows: ({ moveText }) => moveText.effects.displaced(2),
  },
  'move/done': {
    path: '/manage/halls/move/guests/:seated',
    change: ({ answers, withHall }) => Object.assign(answers, { 'moves.guests': withHall.moved }),
    shows: ({ moveText }) => moveText.guests.printList,
  },
}
