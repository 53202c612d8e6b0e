import type { Catalogue } from '../..'

export const query: Catalogue['messages']['query'] = {
  tooSlow: seconds => `Sie dauerte über ${seconds} Sekunden und wurde abgebrochen.`,
  notOneSelect: 'Geben Sie ein einzelnes SELECT ein. Hier lässt sich nichts ändern.',
}
