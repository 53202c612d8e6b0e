import type { Catalogue } from '../..'

export const manageText: Catalogue['manageText'] = {
  navigation: 'Verwaltung',
  pages: {
    events: 'Veranstaltungen',
    halls: 'Säle',
    lists: 'Listen',
    vouchers: 'Gutscheine',
    gifts: 'Geschenkkarten',
    articles: 'Artikel',
    settings: 'Einstellungen',
    pin: 'Ihre PIN',
  },
}
