import type { Catalogue } from '../..'
import { count, counted } from '../format'

const customers = (n: number) => counted(n, 'Kunde', 'Kunden')

export const visitorsText: Catalogue['visitorsText'] = {
  meanings: {
    visits: 'Begonnene Vorstellungen, für die der Kunde ein Ticket behalten hat. Abgesagte zählen nicht.',
    spent: 'Für Tickets bezahlt, mit Gebühren und Steuer, abzüglich gezahlter und offener Erstattungen.',
    averageSpend: 'Die Ausgaben geteilt durch die Zahl der Kunden.',
    customers: 'Verschiedene Kunden, ohne Personal und gelöschte Kunden.',
    cameOnce: 'Kunden mit genau einem Besuch.',
    firstVisits: 'Kunden, deren erster Besuch dieser Produktion galt.',
    shareNew: 'Erstbesuche als Anteil der Kunden dieser Produktion.',
    cameAgain: 'Wer nach dem ersten Besuch wiedergekommen ist.',
  },
  noVisitYet: n => `${customers(n)} noch ohne Besuch`,
  nobody: {
    title: 'Kein Kunde passt',
    body: 'Es zählen nur Verkäufe mit Kunden. Fassen Sie den Filter weiter.',
  },
  filter: {
    consent: 'Einwilligung',
    leastSpent: 'Ausgegeben ab',
    badAmount: 'Kein Betrag',
    any: 'Beliebig',
    never: 'Noch keiner',
    once: 'Genau einer',
    first: 'Der erste war hier',
    atLeast: visits => `${count(visits)} oder mehr`,
    within: months => `Bis ${counted(months, 'Monat', 'Monate')} her`,
    away: months => `Über ${counted(months, 'Monat', 'Monate')} her`,
    fromLink: 'Wie im Verweis',
  },
  mailing: {
    save: {
      newsletter: 'Datei für den E-Mail-Verteiler',
      post: 'Datei für Briefe',
      telephone: 'Datei für Anrufe',
      presenters: 'Datei für den Veranstalter',
    },
    onlyYes: (yes, all, purpose) =>
      `Eingewilligt in „${purpose}“: ${count(yes)} von ${count(all)} Kunden. In die Datei kommt, wer davon so erreichbar ist.`,
    saved: (saved, all) =>
      `Für die Datei: ${count(saved)} von ${count(all)} Kunden.${saved < all ? ' Die übrigen haben nicht eingewilligt oder sind so nicht erreichbar.' : ''}`,
    saveOptOuts: 'Abmeldungen',
    savedOptOuts: n =>
      n > 0
        ? `Abmeldungen in der Datei: ${count(n)}. Importieren Sie sie in Ihrem Newsletter-Dienst als abgemeldet.`
        : 'Keine Datei: Niemand mit E-Mail-Adresse hat sich abgemeldet.',
    chooseProduction: 'Wählen Sie zuerst die Produktion des Veranstalters.',
    onlyPeriod: 'Wer in diesem Zeitraum nichts gekauft hat, fehlt.',
    nobody: 'Keine Datei: Niemand auf dieser Liste hat eingewilligt und ist so erreichbar.',
  },
}
