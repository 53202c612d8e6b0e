import type { Catalogue } from '../..'
import { count, isOne } from '../format'

export const placeText: Catalogue['placeText'] = {
  row: (section, row) => `${section}, Reihe ${row}`,
  seat: (section, row, label) => `${section}, Reihe ${row}, Platz ${label}`,
  inRow: (row, labels, n) => `Reihe ${row}, ${isOne(n) ? 'Platz' : 'Plätze'} ${labels}`,
  andMore: (named, more) => `${named} und ${count(more)} weitere`,
}

export const zoomText: Catalogue['zoomText'] = {
  in: 'Vergrößern',
  out: 'Verkleinern',
  wholeHouse: 'Ganzer Saal',
}
