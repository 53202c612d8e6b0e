import type { Catalogue } from '../..'

export const tourText: Catalogue['tourText'] = {
  tours: {
    cashier: { title: 'Karten verkaufen', says: 'Plätze wählen und kassieren, mit drei Klicks.' },
    manager: { title: 'Umsatz ansehen', says: 'Was heute und in dieser Spielzeit verkauft wurde.' },
    admin: { title: 'Cluster prüfen', says: 'Zustand, Sicherungen, und was ausfallen darf.' },
  },
  typeIt: name => `Das Passwort von ${name} wurde geändert.`,
  typeItNext: 'Geben Sie es rechts ein.',
  signInAs: name => `Anmelden als ${name}`,
}
