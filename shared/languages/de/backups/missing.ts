import type { Catalogue } from '../..'
import { counted, isOne, listOf } from '../format'

export const missingText: Catalogue['missingText'] = {
  title: 'Fehlende Verkäufe',
  sales: n => counted(n, 'Verkauf fehlt', 'Verkäufe fehlen'),
  kept: 'Diese Kunden haben gültige Tickets und behalten ihre Plätze, bis ein Admin entschieden hat.',
  tills: names => `An ${listOf(names)} verkaufte Plätze können frei erscheinen`,
  tillsWhy: n =>
    `Der Cluster hat Verkäufe verloren, und diese ${isOne(n) ? 'Kasse hat' : 'Kassen haben'} ihre noch nicht gemeldet. Starten Sie sie.`,
  show: 'Anzeigen',
  decide: 'Entscheiden',
  changed: 'geändert',
}
