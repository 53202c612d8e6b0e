import type { Catalogue } from '../..'
import { counted, listOf } from '../format'

export const missingText: Catalogue['missingText'] = {
  title: 'Fehlende Verkäufe',
  sales: n => counted(n, 'Verkauf fehlt', 'Verkäufe fehlen'),
  changes: n => counted(n, 'Änderung fehlt', 'Änderungen fehlen'),
  kept: 'Dies geschah vor der Wiederherstellung oder Übernahme und ist nicht zurückgekommen. Kassieren und erstatten Sie dafür nichts, bis ein Admin entschieden hat.',
  order: number => `Auftrag ${number} fehlt seit der Wiederherstellung oder Übernahme.`,
  orderNext:
    'Es gab ihn wirklich. Verkaufen Sie ihn nicht erneut, und zahlen Sie nichts aus. Ein Admin entscheidet unter Cluster → Sicherungen.',
  givenUp: number => `Auftrag ${number} wurde nach einer Wiederherstellung aufgegeben.`,
  stepGivenUp: 'Eine Änderung dieses Auftrags wurde nach einer Wiederherstellung aufgegeben.',
  locked: 'Seit der Wiederherstellung gesperrt',
  shiftLocked: 'Diese Schicht ist seit der Wiederherstellung oder Übernahme gesperrt. Rufen Sie einen Admin.',
  tills: names => `An ${listOf(names)} verkaufte Plätze können frei erscheinen`,
  tillsWhy:
    'Letzte Verkäufe können fehlen. Verkaufen Sie weiter, aber keine Plätze von den letzten Belegen dort.',
  show: 'Anzeigen',
  decide: 'Entscheiden',
}
