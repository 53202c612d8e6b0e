import { count, isOne } from '../format'

export const joinText = {
  title: 'Join an existing venue',
  code: 'Invitation code',
  hint: 'An admin can create one under Cluster → Tills and updates on a computer that stores the venue’s data.',
  submit: 'Join',
  restoredElsewhere:
    'If the venue has been restored on another computer, join it anyway. This till will restart and bring its sales with it.',
  joinAnyway: 'Join anyway',
  joined: 'This till has joined.',
  restart: 'Restart it to start selling.',
  starting: 'It is restarting and will then be ready to sell.',
  blocked: 'The code was accepted, but the connection to the venue’s data is blocked.',
  missing: (letters: number) =>
    letters > 0
      ? `Enter ${count(letters)} more ${isOne(letters) ? 'character' : 'characters'}. A code has eight groups of five.`
      : `The code is too long by ${count(-letters)}. It should have eight groups of five characters.`,
  wrongGroup: (group: string, number: number) =>
    `There is a typo in group ${number}, “${group}”. Check it against the code shown on the other till.`,
}
