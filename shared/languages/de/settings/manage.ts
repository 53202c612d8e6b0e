import type { Catalogue } from '../..'

export const manageText: Catalogue['manageText'] = {
  navigation: 'Verwaltung',
  groups: {
    programme: 'Spielplan',
    offers: 'Angebote',
    settings: 'Einstellungen',
    system: 'System',
    people: 'Wer Zugang hat',
    support: 'Technische Hilfe',
  },
  pages: {
    events: 'Veranstaltungen',
    halls: 'Säle',
    prices: 'Preise',
    lists: 'Arten und Orte',
    vouchers: 'Gutscheine',
    gifts: 'Geschenkkarten',
    packages: 'Abos',
    articles: 'Waren',
    pin: 'Ihre PIN',
  },
}
