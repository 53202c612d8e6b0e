import type { Catalogue } from '../..'
import { filters } from '../exports/tables'
import { count, day } from '../format'

export const reportsText: Catalogue['reportsText'] = {
  keyFigures: 'Kennzahlen',
  none: {
    busyHours: {
      title: 'Das Haus hat in diesem Zeitraum selbst nichts verkauft',
      body: 'Importierte Verkäufe zählen hier nicht. Wählen Sie einen anderen Zeitraum oder einen weiteren Filter.',
    },
    coming: {
      title: 'Keine Vorstellung steht noch bevor',
      body: 'Was schon begonnen hat, steht unter „Verkaufsverlauf“.',
    },
    attendance: {
      title: 'Es wurde kein Ticket gescannt',
      body: 'Öffnen Sie den Einlass bei einer heutigen Vorstellung.',
    },
    doorExceptions: {
      title: 'Niemand kam doppelt oder ohne gültiges Ticket herein',
      body: 'Eine Tür ohne Netz meldet sich, sobald sie es wieder hat.',
    },
    donors: {
      title: 'In diesem Zeitraum hat niemand gespendet',
      body: 'An der Kasse fügt Strg+D einem Verkauf eine Spende hinzu.',
    },
    goods: {
      title: 'Es wurden keine Extras verkauft',
      body: 'Hier stünden Artikel, Geschenkkarten und Anzahlungen dieses Zeitraums.',
    },
    dueBack: {
      title: 'Niemand bekommt noch Geld',
      body: 'Aufträge abgesagter Veranstaltungen stehen hier, bis sie erstattet sind.',
    },
    performance: {
      title: 'Keine Vorstellung gewählt',
      body: 'Wählen Sie eine Produktion und einen ihrer Termine.',
    },
    abandoned: {
      title: 'Kein Warenkorb wurde aufgegeben',
      body: 'Geleerte und abgelaufene Warenkörbe erscheinen hier.',
    },
  },
  filter: {
    label: 'Filter',
    type: 'Sparte',
    allTypes: 'Alle Sparten',
    ticket: 'Ticketart',
    allTickets: 'Alle Ticketarten',
    production: 'Produktion',
    allProductions: 'Alle Produktionen',
    date: 'Termin',
    allDates: dates => `Alle ${count(dates)} Termine`,
    against: 'Verglichen mit',
    clear: field => `Leeren: ${field}`,
    list: field => `Auflisten: ${field}`,
    noMatch: 'Nichts passt dazu.',
    typeForMore: 'Tippen Sie, um die übrigen zu finden.',
    currency: 'Währung',
    refused: {
      noDay: () => `Geben Sie einen Tag wie ${day(26, 12)} oder ${day(26, 12, 2026)} ein.`,
      toCome: day => `Der ${day} kommt erst noch.`,
      beforeFirst: day => `Der ${day} liegt vor dem ersten Tag.`,
      stillShown: day => `Die Seite zeigt weiter den ${day}.`,
    },
    asItStands: filters.asItStands,
    narrowed: { ...filters.narrowed, clear: 'Wieder alle zeigen' },
  },
  onlyFirst: (shown, all) =>
    `Dieser Ausdruck enthält die ersten ${count(shown)} von ${count(all)} Zeilen und die Summen aller Zeilen. Drucken Sie über das Menü „Export“, um alle zu erhalten.`,
  onlyLatest: n =>
    `Nur die letzten ${count(n)} Aufträge stehen einzeln in Liste und Export. Wählen Sie für die übrigen weniger Tage.`,

  stamp: {
    asOf: 'Stand',
    hint: 'Alles auf dieser Seite zeigt denselben Zeitpunkt, daher stimmen die Summen überein.',
    live: 'Live',
    liveHint: 'Aktualisiert sich, solange die Seite offen ist',
    waiting: 'Wird berechnet…',
    again: 'Aktualisieren',
  },
  out: {
    label: 'Export',
    workbook: 'Tabelle für Excel',
    table: 'Tabelle als CSV',
    parquet: 'Tabelle als Parquet',
    chart: 'Diagramm als PNG',
    page: 'Seite als PDF',
    print: 'Drucken…',
    failed: 'Die Datei konnte nicht erstellt werden.',
    makingPdf: 'PDF wird erstellt…',
    printOrKeep: 'Drucken oder als PDF speichern…',
  },
  chart: {
    described: (value, described, all) =>
      `${value}: ${described.slice(0, 12).join(', ')}${all > Math.min(12, described.length) ? ` und weitere, insgesamt ${count(all)}` : ''}.`,
    mostOf: (shown, all) => `Die ersten ${shown} von ${count(all)}`,
    before: value => `zuvor ${value}`,
    of: whole => `von ${whole}`,
    opens: 'Klicken für Details',
    table: figure => `Diagrammdaten: ${figure}`,
    notYet: 'noch nicht',
  },
  empty: {
    title: 'In diesem Zeitraum wurde nichts verkauft',
    body: 'Wählen Sie einen anderen Zeitraum, oder fassen Sie den Filter weiter.',
    inChoice: nothing => `${nothing} (in Ihrer Auswahl)`,
    wholeHouse: 'Alle Produktionen zeigen',
    wider: period => `${period} zeigen`,
    nothingNow: {
      title: 'Noch gibt es nichts zu zeigen',
      body: 'Ein Verkauf erscheint hier binnen einer Sekunde.',
    },
  },
  copy: {
    opening: 'Die Berichte werden geöffnet',
    making: 'Die Berichte werden vorbereitet',
    progress: done => `Bisher gelesene Einträge: ${count(done)}`,
    sellingGoesOn:
      'Nach jedem Start dauert das einige Sekunden, beim ersten Mal und nach einem Update länger. Sie können weiter verkaufen.',
    failed: 'Die Berichte sind ausgefallen',
    failedBody: 'Kein Verkauf ist betroffen. Diese Kasse kann alle Verkäufe neu zusammenzählen.',
    rebuild: 'Berichte neu vorbereiten',
    details: 'Was schiefging',
  },
  target: { of: sum => `Ziel ${sum}` },
}
