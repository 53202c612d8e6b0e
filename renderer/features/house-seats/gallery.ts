import { Refusal } from '#shared/contract/refusals'
import { usualHoldRules } from '#shared/house-seats/rules'
import type { GalleryState } from '../../gallery/state'
import { exampleList } from '../waiting/example-lists'

const names = { 'Reviewers, press night': 'Premiere' }
const path = '/tonight/:seated/holds'
const answers = { 'waiting.list': exampleList }

export const states: Record<string, GalleryState> = {
  'house-seats/full': { path, names, shows: ({ houseSeatsText }) => houseSeatsText.list },
  'house-seats/empty': {
    path: '/tonight/:standing/holds',
    answers: { 'holds.list': { holds: [], rules: usualHoldRules, otherDates: 0 } },
    shows: ({ houseSeatsText }) => houseSeatsText.none,
  },
  'house-seats/kinds': { path, keys: ['Alt+k'], shows: ({ houseSeatsText }) => houseSeatsText.rules.about },
  'house-seats/at-the-counter': {
    path: '/counter/:seated',
    hasBasket: true,
    keys: ['Ctrl+h'],
    shows: ({ houseSeatsText }) => houseSeatsText.form.until,
  },
  'guest-lists/full': { names, answers, path: '/tonight/:seated/guests', shows: () => 'Lovelace, Ada' },
  'guest-lists/pasted': {
    names,
    path: '/tonight/:seated/guests',
    answers,
    pastes: 'Liam Foy +1 (RTE)\nAda Lovelace\nPiotr Nowak\nBen & Jo\nSumme: 5',
    shows: ({ guestListsText }) => guestListsText.skipped,
  },
  'guest-lists/failing': {
    names,
    path: '/tonight/:seated/guests',
    answers: { ...answers, 'holds.guests': new Refusal('UNREADABLE', { key: 'order:1' }) },
    shows: ({ refusalText }) => refusalText.UNREADABLE({ key: 'order:1' }).what,
  },
}
