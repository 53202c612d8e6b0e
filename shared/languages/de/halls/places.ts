import { noRow } from '../../../halls/place-label'
import type { Catalogue } from '../..'
import { count, isOne } from '../format'

const rowIn = (section: string, row: string) => (row === noRow ? section : `${section}, Reihe ${row}`)

export const placeText: Catalogue['placeText'] = {
  row: rowIn,
  seat: (section, row, label) => `${rowIn(section, row)}, Platz ${label}`,
  inRow: (row, labels, n) =>
    row === noRow
      ? `${isOne(n) ? 'Platz' : 'Plätze'} ${labels}`
      : `Reihe ${row}, ${isOne(n) ? 'Platz' : 'Plätze'} ${labels}`,
  andMore: (named, more) => `${named} und ${count(more)} weitere`,
}

export const zoomText: Catalogue['zoomText'] = {
  in: 'Vergrößern',
  out: 'Verkleinern',
  wholeHouse: 'Ganzer Saal',
}
