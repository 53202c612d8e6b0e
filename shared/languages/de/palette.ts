import type { Catalogue } from '..'

export const paletteText: Catalogue['paletteText'] = {
  title: 'Suchen oder ausführen',
  field: 'Veranstaltung, Auftrag oder Kunden suchen oder etwas ausführen',
  placeholder: 'Suchen oder ausführen…',
  results: 'Ergebnisse',
  actions: 'Aktionen',
  screens: 'Bereiche',
  reservations: 'Reservierungen',
  reserved: sum => `${sum} · reserviert`,
  events: 'Veranstaltungen',
  mentions: 'Veranstaltungen, in deren Programm das steht',
  orders: 'Aufträge',
  customers: 'Kunden',
  openScreen: name => `${name} öffnen`,
  nothing: text => `Nichts passt zu „${text}“.`,
  nothingHint: 'Versuchen Sie weniger Buchstaben, eine Auftragsnummer oder einen Namen.',
  looking: 'Suche läuft…',
  choose: 'wählen',
  open: 'öffnen',
  close: 'schließen',
}
