// These strings are part of a file format. See index.ts before changing any.

import type { Catalogue } from '../..'

const runAbout = 'Die ganze Laufzeit bis jetzt. Beträge mit Steuer, ohne Gebühren, nach Erstattungen.'
const pricesAbout = `${runAbout} Durchschnitte ohne Gratistickets.`
const visitorsAbout =
  'Tickets und Beträge folgen dem Filter, mit Gebühren und nach den Erstattungen des Zeitraums. Besuche zählen seit Beginn.'
const takenAbout =
  'Mit Gebühren und Steuer; ein Verkauf zählt an seinem Tag, eine Erstattung bei Zahlung oder Fälligkeit.'

export const reportTitles: Catalogue['exportText']['tables']['reports'] = {
  overview: {
    sheet: 'Überblick',
    question: 'Wie stehen wir da?',
    about: takenAbout,
  },
  'by-event-type': {
    sheet: 'Nach Sparte',
    question: 'Welche Sparten bringen am meisten?',
    about: takenAbout,
  },
  'by-event': {
    sheet: 'Nach Veranstaltung',
    question: 'Welche Termine bringen am meisten?',
    about: takenAbout,
  },
  'by-production': {
    sheet: 'Nach Produktion',
    question: 'Welche Produktionen bringen am meisten?',
    about: takenAbout,
  },
  'tickets-by-production': {
    sheet: 'Tickets nach Produktion',
    question: 'Welche Tickets verkaufen sich?',
    about: takenAbout,
  },
  'occupancy-by-production': {
    sheet: 'Auslastung nach Produktion',
    question: 'Wie voll wird das Haus?',
    about: 'Die noch nicht begonnenen Termine nach aktuellem Stand, unabhängig vom Verkaufstag.',
  },
  'stock-by-production': {
    sheet: 'Restplätze nach Produktion',
    question: 'Was ist noch zu verkaufen?',
    about: 'Jeder Bereich, summiert über die noch nicht begonnenen Termine.',
  },
  'attendance-by-production': {
    sheet: 'Besuch nach Produktion',
    question: 'Wer kam, und wer nicht?',
    about: 'Summiert über die Termine, bei denen am Einlass gescannt wurde.',
  },
  'abandoned-by-production': {
    sheet: 'Abbrüche nach Produktion',
    question: 'Wer geht ohne Ticket?',
    about:
      'Nie verkaufte Warenkörbe, einmal je Termin darin, gezählt seit dem ersten Öffnen der Berichte an dieser Kasse.',
  },
  'due-by-production': {
    sheet: 'Zu erstatten je Produktion',
    question: 'Wer bekommt noch Geld zurück?',
    about: 'Aktueller Stand. Öffnen Sie eine Produktion, um ihre Aufträge zu sehen.',
  },
  'due-by-date': {
    sheet: 'Zu erstatten je Termin',
    question: 'Wer bekommt noch Geld zurück?',
    about: 'Aktueller Stand. Öffnen Sie einen Auftrag, um die Auszahlung zu buchen.',
  },
  received: {
    sheet: 'Nach Zahlart',
    question: 'Wie wird bezahlt?',
    about:
      'Geldeingang ist, was in Kassenladen und auf die Bank kam. Eine Geschenkkarte zählt beim Verkauf, nicht erneut beim Einlösen.',
  },
  'by-time': { sheet: 'Nach Uhrzeit', question: 'Wie wächst der Erlös über den Tag?', about: takenAbout },
  performances: {
    sheet: 'Vorstellungen',
    question: 'Welche Termine hat jede Produktion?',
    about: 'Jede Vorstellung, die späteste zuerst.',
  },
  'by-order': {
    sheet: 'Nach Auftrag',
    question: 'Was hat jeder Auftrag an welchem Tag gebracht?',
    about: takenAbout,
  },
  'with-comps': {
    sheet: 'Mit Freikarten',
    question: 'Wie viele Tickets jeder Veranstaltung waren Freikarten?',
    about: takenAbout,
  },
  'by-ticket-type': {
    sheet: 'Nach Ticketart',
    question: 'Welche Tickets verkaufen sich?',
    about: takenAbout,
  },
  'by-seller': {
    sheet: 'Nach Personal',
    question: 'Wer verkauft wie viel?',
    about: takenAbout,
  },
  'by-channel': {
    sheet: 'Nach Verkaufsweg',
    question: 'Wo werden die Karten gekauft?',
    about: takenAbout,
  },
  'by-terminal': {
    sheet: 'Nach Kasse',
    question: 'Wie viel nimmt jede Kasse ein?',
    about: takenAbout,
  },
  'by-method': {
    sheet: 'Nach Zahlart',
    question: 'Wie wird bezahlt?',
    about:
      'Einnahmen und Erstattungen am Tag des Vorgangs. Der Saldo enthält Barrundung und noch zu Erstattendes.',
  },
  'by-day': {
    sheet: 'Nach Tag',
    question: 'Wie laufen die Tage im Vergleich?',
    about: `Nur Tickets. ${takenAbout}`,
  },
  'by-hour': {
    sheet: 'Nach Stunde',
    question: 'Wann ist an der Kasse viel los?',
    about:
      'Verkaufte und umgetauschte Tickets je Stunde in der Zeit des Hauses, ohne Erstattungen und importierte Verkäufe.',
  },
  load: {
    sheet: 'Andrang',
    question: 'Wie schnell geht es in der Schlange voran?',
    about: 'Verkäufe je Stunde und die mittlere Zeit vom ersten Ticket bis zum Beleg.',
  },
  corrections: {
    sheet: 'Abzüge',
    question: 'Was wurde verschenkt, erstattet oder abgezogen?',
    about:
      'Rabatte, Freikarten, Erstattungen und Umtausche mit ihren Kosten; dann Gebühren und Steuer im Rest. Eine Freikarte zu einem Nullpreis kostet nichts.',
  },
  orders: {
    sheet: 'Aufträge',
    question: 'Welche Aufträge gab es?',
    about:
      'Die neuesten zuerst. Aus einem anderen Bericht geöffnet, zeigen die Beträge nur ihren Anteil an dessen Zahl.',
  },
  abandoned: {
    sheet: 'Abbrüche',
    question: 'Wer geht ohne Ticket?',
    about:
      'Nie verkaufte Warenkörbe nach ihrem Ausgang, gezählt seit dem ersten Öffnen der Berichte an dieser Kasse.',
  },
  occupancy: {
    sheet: 'Auslastung',
    question: 'Wie voll wird das Haus?',
    about: 'Jede noch nicht begonnene Veranstaltung nach aktuellem Stand, unabhängig vom Verkaufstag.',
  },
  customers: { sheet: 'Kunden', question: 'Wen wollen wir erreichen?', about: visitorsAbout },
  audience: { sheet: 'Publikum', question: 'Wer sind unsere besten Kunden?', about: visitorsAbout },
  'first-visits': {
    sheet: 'Erstbesuche',
    question: 'Wer kam zum ersten Mal?',
    about: 'Kunden mit Ticket für eine Vorstellung, die begonnen hat. Verkäufe ohne Kunden zählen nicht.',
  },
  attendance: {
    sheet: 'Besuch',
    question: 'Wer kam, und wer nicht?',
    about: 'Jede Vorstellung, bei der am Einlass gescannt wurde.',
  },
  'door-exceptions': {
    sheet: 'Einlass-Ausnahmen',
    question: 'Wer kam doppelt oder ohne gültiges Ticket herein?',
    about: 'Was der Einlass trotzdem zuließ oder ohne Netz nicht wissen konnte.',
  },
  stock: {
    sheet: 'Restplätze',
    question: 'Was ist noch zu verkaufen?',
    about: 'Jeder Bereich noch nicht begonnener Veranstaltungen nach aktuellem Stand.',
  },
  seats: {
    sheet: 'Plätze',
    question: 'Wann wurde welcher Platz verkauft?',
    about:
      'Verkaufte Plätze nach ihrem Abstand zur Vorstellung. Ein erneut verkaufter Platz zählt ab dem letzten Verkauf.',
  },
  'seats-packed': {
    sheet: 'Plätze, gepackt',
    question: 'Wann und für wie viel wurde jeder Platz verkauft?',
    about: 'JSON-Listen, je Bereich eine jeder Art; der erste Platz hat den ersten Wert jeder Liste.',
  },
  settlement: {
    sheet: 'Erlös nach Preis',
    question: 'Was ergibt dieser Termin?',
    about:
      'Alle ihre bisherigen Verkäufe. Netto ist der Erlös ohne Gebühren und ohne die Steuer in den Tickets.',
  },
  statement: {
    sheet: 'Veranstalter',
    question: 'Was erhält der Veranstalter?',
    about: 'Alle bisherigen Verkäufe. Netto ist der Erlös ohne Gebühren und ohne die Steuer in den Tickets.',
  },
  'statement-dates': {
    sheet: 'Abrechnung nach Termin',
    question: 'Was hat jeder Termin eingebracht, bei wie vielen Plätzen?',
    about: 'Alle Verkäufe bis jetzt. Auch Termine ohne Verkauf sind aufgeführt.',
  },
  'statement-sales': {
    sheet: 'Abrechnung nach Preis',
    question: 'Was wurde zu jedem Preis verkauft?',
    about: 'Alle Verkäufe bis jetzt, mit Steuer und ohne Gebühren. Freikarten zählen nicht als verkauft.',
  },
  'statement-holds': {
    sheet: 'Gesperrte Plätze',
    question: 'Wie viele Plätze sind gesperrt, und für wen?',
    about: 'Ohne technische Sperren und abgesagte Termine.',
  },
  'statement-cards': {
    sheet: 'Per Kartenzahlung',
    question: 'Wie viel des Erlöses kam per Kartenzahlung?',
    about:
      'Mit Steuer und ohne Gebühren. Kartenzahlungen abzüglich Erstattungen auf Karten; Gebühren und Artikel tragen ihren Anteil einer geteilten Zahlung.',
  },
  'due-back': {
    sheet: 'Zu erstatten',
    question: 'Wer bekommt noch Geld zurück?',
    about: 'Aktueller Stand. Öffnen Sie einen Auftrag, um die Auszahlung zu buchen.',
  },
  'by-goods': {
    sheet: 'Extras',
    question: 'Welche Extras verkaufen sich?',
    about: 'Mit Steuer. Geschenkkarten und Anzahlungen sind Schulden, kein Erlös.',
  },
  donors: {
    sheet: 'Spenden',
    question: 'Wer hat gespendet?',
    about:
      'Mit den Erstattungen, die Gäste dem Haus überlassen haben. Eine an einem späteren Tag zurückgegebene Spende zählt negativ.',
  },
  'by-shift': {
    sheet: 'Nach Schicht',
    question: 'Wie viel Geld nahm jede Schicht ein?',
    about: 'So wie es floss, nach Kasse und Zahlart.',
  },
  'cash-without-shift': {
    sheet: 'Bargeld ohne Schicht',
    question: 'An welchen Tagen gab es Bargeld ohne Schicht?',
    about: 'Abzüglich der Auszahlungen.',
  },
  'card-payments': {
    sheet: 'Kartenzahlungen',
    question: 'Was wurde an einem Tag mit Karte bezahlt und erstattet?',
    about: 'Am letzten Tag des Zeitraums, nach Kasse und Uhrzeit.',
  },
  'stripe-by-till': {
    sheet: 'Stripe',
    question: 'Wie viel wurde über Stripe bezahlt?',
    about: 'Abzüglich der Erstattungen, nach buchender Kasse.',
  },
  journal: {
    sheet: 'Journal',
    question: 'Was bekommt die Buchhaltung?',
    about: 'Soll ist positiv, Haben negativ. Die Bruttobeträge jedes Belegs ergeben null.',
  },
  tax: {
    sheet: 'Steuer nach Satz',
    question: 'Wie viel Steuer steckt im Umsatz?',
    about:
      'Tickets, Gebühren und Artikel abzüglich Erstattungen, nach dem Tag des Verkaufs, wie auf den Belegen.',
  },
  'added-tax': {
    sheet: 'Aufgeschlagene Steuer',
    question: 'Wie viel Steuer wurde aufgeschlagen?',
    about:
      'Jede Steuer mit dem steuerpflichtigen und dem befreiten Umsatz, abzüglich Erstattungen, nach dem Tag des Verkaufs.',
  },
  'closed-months': {
    sheet: 'Abgeschlossene Monate',
    question: 'Welche Monate sind abgeschlossen?',
    about: 'Jeder mit seinem letzten Tag, der jüngste zuerst.',
  },
  bookings: {
    sheet: 'Buchungen',
    question: 'Was bucht die Buchhaltung?',
    about: 'Soll ist positiv, Haben negativ, mit Steuer. Jeder Tag ergibt null.',
  },
  owed: {
    sheet: 'Geschuldet',
    question: 'Was schuldet das Haus seinen Kunden?',
    about: 'Am Ende des letzten Tages.',
  },
  receivables: {
    sheet: 'Offene Posten',
    question: 'Offene Posten',
    about:
      'Derzeit unbezahlte Rechnungen und Reservierungen, abzüglich Anzahlungen. Zahlungen von Vorverkaufsstellen werden hier nicht erfasst; ihre Zeile zeigt alle Verkäufe abzüglich Erstattungen.',
  },
  advance: {
    sheet: 'Vorverkauf',
    question: 'Vorverkauf',
    about:
      'Einnahmen für Vorstellungen, die noch nicht begonnen haben, abzüglich Erstattungen und ohne Gebühren.',
  },
  safe: { sheet: 'Tresor', question: 'Was ist im Tresor?', about: 'Nach seinen Bewegungen und Zählungen.' },
  runs: { sheet: 'Laufzeiten', question: 'Wann läuft welche Produktion?', about: 'Die späteste zuerst.' },
  'run-dates': { sheet: 'Termine', question: 'Wie verkauft sich diese Produktion?', about: runAbout },
  'run-pace': {
    sheet: 'Laufende Summen',
    question: 'Wie viel war bis zu jedem Tag verkauft?',
    about: runAbout,
  },
  upcoming: {
    sheet: 'Nächste sechs Wochen',
    question: 'Die nächsten sechs Wochen',
    about:
      'Vorstellungen, die noch nicht begonnen haben, mit allen bisherigen Verkäufen. Beträge enthalten Gebühren und Steuer.',
  },
  'run-zones': {
    sheet: 'Preiszonen',
    question: 'Welcher Preis sollte sich ändern?',
    about: `${pricesAbout} Ein Platz zählt in seiner heutigen Zone.`,
  },
  'run-prices': { sheet: 'Preisarten', question: 'Welche Preisarten verkaufen sich?', about: pricesAbout },
  'run-weekdays': {
    sheet: 'Wochentage',
    question: 'Welche Wochentage füllen das Haus?',
    about: pricesAbout,
  },
  'run-seats': {
    sheet: 'Plätze der Laufzeit',
    question: 'Welche Plätze verkaufen sich?',
    about: pricesAbout,
  },
  pace: {
    sheet: 'Verkaufstempo',
    question: 'Läuft der Verkauf so schnell wie beim letzten Mal?',
    about: 'Die Auslastung nach Tagen vor der Vorstellung.',
  },
}
