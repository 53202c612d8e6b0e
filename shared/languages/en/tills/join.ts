import { count, isOne } from '../format'

export const joinText = {
  title: 'Join tills that are already selling',
  code: 'Invitation code',
  hint: 'An admin creates it at a computer that keeps the data, under Cluster → Tills.',
  submit: 'Join',
  joined: 'This till has joined.',
  restart: 'Restart it to sell with the others.',
  starting: 'It is restarting and will then sell with the others.',
  blocked: 'The code was accepted, but the connection to the house’s data is blocked.',
  missing: (letters: number) =>
    letters > 0
      ? `${count(letters)} more ${isOne(letters) ? 'letter' : 'letters'}: a code has eight groups of five.`
      : `${count(-letters)} too many: a code has eight groups of five.`,
  wrongGroup: (group: string, number: number) =>
    `There is a typing mistake in group ${number}, “${group}”. Compare it with the other till.`,
}
