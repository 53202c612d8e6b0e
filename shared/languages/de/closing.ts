import type { Catalogue } from '..'
import { listOf } from './format'

export const closingText: Catalogue['closingText'] = {
  title: 'Wenn Sie dieses Fenster schließen, stoppt jede Kasse',
  body: 'Dieser Computer betreibt die Knoten des Clusters. Das Programm läuft im Hintergrund weiter, bis Sie es hier beenden.',
  selling: tills => `Gerade mit ihm verbunden: ${listOf(tills)}.`,
  stay: 'Offen lassen',
  hide: 'Im Hintergrund laufen',
  end: 'Alle Kassen stoppen',
}
