import type { Catalogue } from '..'
import { listOf } from './format'

export const closingText: Catalogue['closingText'] = {
  title: 'Kassen stoppen oder weiterlaufen lassen?',
  body: 'Dieser Computer speichert die Verkäufe aller Kassen. Sie verkaufen nur, solange das Programm hier läuft: mit diesem Fenster oder im Hintergrund.',
  selling: tills => `Gerade mit ihm verbunden: ${listOf(tills)}.`,
  cardOpen: orders => `Eine Kartenzahlung wartet noch auf Ihre Antwort: ${listOf(orders)}.`,
  unsaved:
    'Was Sie in ein Formular eingegeben haben, ist noch nicht gespeichert. Wenn Sie beenden, geht es verloren.',
  closedWindow: 'Aus einem geschlossenen Fenster',
  stay: 'Offen lassen',
  hide: 'Im Hintergrund laufen',
  end: 'Alle Kassen stoppen',
}
