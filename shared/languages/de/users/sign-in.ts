import type { Catalogue } from '../..'
import { count } from '../format'

export const signInText: Catalogue['signInText'] = {
  tonight: venue => `Heute: ${venue}`,
  postponedTo: day => `Verschoben auf ${day}`,
  nothingTonight: 'Heute ist spielfrei.',
  nextEvents: 'Demnächst',
  more: more => `und ${count(more)} weitere heute`,
  cancelled: 'Abgesagt',
  notOnSale: 'Nicht im Verkauf',
  who: 'Was möchten Sie ausprobieren?',
  demo: 'Dies ist ein Beispielhaus. Nichts hier ist echt.',
  title: 'Anmelden',
  till: terminalId => `Kasse ${terminalId}`,
  username: 'Benutzername',
  password: 'Passwort',
  capsLock: 'Die Feststelltaste ist an.',
  submit: 'Anmelden',
  paused: seconds => `Erneut in ${count(seconds)} s`,
  usernameMissing: 'Geben Sie Ihren Benutzernamen ein.',
  passwordMissing: 'Geben Sie Ihr Passwort ein.',
  forgotten: 'Passwort vergessen?',
  forgottenHelp: 'Ein Admin gibt Ihnen unter Admin → Benutzer ein neues.',
  forgottenByAll: [
    'Kann sich kein Admin anmelden, führt der Besitzer dieses Computers',
    'im Ordner des Programms aus.',
  ],
  over: {
    disabled: {
      title: 'Sie wurden abgemeldet: Dieses Konto ist gesperrt.',
      next: 'Bitten Sie einen Admin, es zu entsperren. Ein offener Warenkorb bleibt an dieser Kasse.',
    },
    'password-changed': {
      title: 'Sie wurden abgemeldet: Ihr Passwort wurde geändert.',
      next: 'Melden Sie sich mit dem neuen an. Ein offener Warenkorb bleibt an dieser Kasse.',
    },
  },
  ready: 'Diese Kasse ist bereit.',
  notReady: 'Diese Kasse kann gerade nicht verkaufen.',
  version: version => `Version ${version}`,
}
