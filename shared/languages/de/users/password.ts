import type { Catalogue } from '../..'

export const passwordText: Catalogue['passwordText'] = {
  title: 'Passwort ändern',
  password: 'Neues Passwort',
  passwordHint: 'Mindestens 8 Zeichen.',
  repeat: 'Neues Passwort wiederholen',
  differs: 'Die beiden Passwörter stimmen nicht überein.',
  save: 'Passwort ändern',
  cancel: 'Abbrechen',
  done: 'Ihr neues Passwort gilt an jeder Kasse.',
  doneHint: 'Sie wurden überall sonst abgemeldet.',
}
