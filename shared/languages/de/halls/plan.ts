import type { Catalogue } from '../..'
import { seats } from '../format'
import { placeText } from './places'

export const planText: Catalogue['planText'] = {
  stage: 'Bühne',
  level: name => (/^-?\d+$/.test(name) ? `Ebene ${name}` : name),
  places: seats,
  seatAt: placeText.seat,
  kinds: {
    seat: 'Normaler Platz',
    wheelchair: 'Rollstuhlplatz',
    companion: 'Begleitplatz',
    'restricted-view': 'Sichteinschränkung',
  },
  holds: {
    house: 'Haus',
    artist: 'Mitwirkende',
    press: 'Presse',
    technical: 'Technik',
    access: 'Barrierefreiheit',
    quota: 'Andere Verkaufsstelle',
  },
}
