import { expect, it } from 'vitest'
import { purposes } from '../../customers/profile'
import { venue } from '../../testing/list-sheets'
import { refusedInNotes } from './noted-no'
import type { ImportAnswers } from './questions'
import { Reading } from './reading'

const refused = (note: string, answers: ImportAnswers = {}) =>
  refusedInNotes([note], 'Ida', new Reading({ ...venue, nowMs: 0 }, 'file', answers))

it.each([
  ['Sadly passed away in June', purposes],
  ['RIP', purposes],
  ['Dec’d 2024', purposes],
  ['Do not contact', purposes],
  ['Withdrew consent in May', purposes],
  ['Post only', ['newsletter', 'telephone']],
  ['No emails please', ['newsletter']],
  ['Does not want any e-mails', ['newsletter']],
  ['No longer wishes to be contacted', purposes],
  ['Remove from mailing list', ['newsletter', 'post']],
  ['Don’t call before noon', []],
  ['Died 2026 - widow keeps the seats', purposes],
  ['Asked us to delete her data', purposes],
  ['E-mail only', ['post', 'telephone']],
  ['Moved away', ['post']],
  ['Don’t call', ['telephone']],
  ['Dead keen on musicals', []],
  ['Guide dog died last year', []],
  ['Takes the late bus', []],
  ['Believed dead', purposes],
  ['Never unsubscribed, keen', []],
  ['Husband deceased 2024, now books one seat', []],
  ['Wife died in March. No emails', ['newsletter']],
  ['No email address, likes a trip', []],
])('reads “%s” as an opt-out from %j', (note, those) => {
  expect(refused(note)).toEqual(those)
})

it('lets the manager decide whose death a note refers to', () => {
  expect(refused('Died, says her son', { 'noted-of-other:died-says-her-son': 'no' })).toEqual(purposes)
  expect(refused('Deceased', { 'noted-no': 'note' })).toEqual([])
})
