import type { Catalogue } from '..'

export const onlineShopText: Catalogue['onlineShopText'] = {
  open: 'Onlineshop öffnen',
  openYourself: url => `Es hat sich kein Browser geöffnet. Der Shop ist unter ${url} erreichbar.`,
}
