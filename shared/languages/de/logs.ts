import type { Catalogue } from '..'
import { count, format } from './format'

const { listOf } = format

export const logsText: Catalogue['logsText'] = {
  title: 'Protokolle',
  intro: 'Was die Kassen protokolliert haben, das Neueste zuerst. Ohne Geheimnisse und Kundennamen.',
  till: 'Kasse',
  allTills: 'Alle Kassen',
  level: 'Stufe',
  levels: { info: 'Hinweis', warn: 'Warnung', error: 'Fehler' },
  fromLevel: { info: 'Alles', warn: 'Warnungen und Fehler', error: 'Nur Fehler' },
  words: 'Mit diesen Wörtern',
  read: 'Lesen',
  time: 'Zeit',
  message: 'Meldung',
  none: 'Keine Zeile passt.',
  newest: lines =>
    `Das sind die neuesten ${count(lines)} Zeilen. Grenzen Sie den Filter ein, um ältere zu sehen.`,
  missing: {
    off: tills => `Nicht gezeigt, weil nicht in Betrieb: ${listOf(tills)}.`,
    older: tills => `Erst nach einem Update zu sehen: ${listOf(tills)}.`,
    silent: tills => `Keine Antwort von ${listOf(tills)}. Lesen Sie erneut.`,
  },
}
