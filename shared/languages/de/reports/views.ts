import type { Catalogue } from '../..'

const ofSales = 'In diesem Zeitraum verkaufte und erstattete Tickets, mit Gebühren und Steuer.'
const ofRun = 'Die gesamte bisherige Laufzeit der Produktion, mit Steuer und ohne Gebühren.'
const ofUpcoming = 'Kommende Vorstellungen, unabhängig davon, wann ihre Tickets verkauft wurden.'
const ofScanned = 'Vorstellungen, bei denen Tickets gescannt wurden.'
const ofCustomers = 'Tickets und Ausgaben folgen dem Filter, Besuche zählen über die gesamte Zeit.'

export const viewsText: Catalogue['viewsText'] = {
  groups: {
    revenue: 'Umsatz',
    performances: 'Vorstellungen',
    audience: 'Publikum',
    accounting: 'Buchhaltung',
  },
  names: {
    sales: 'Verkäufe',
    occupancy: 'Auslastung',
    prices: 'Preise',
    customers: 'Kunden',
    attendance: 'Besuch',
  },
  groupBy: 'Gruppierung',
  show: 'Anzeige',
  pages: {
    overview: { title: 'Überblick', about: ofSales, words: 'Umsatz Erlös Ziel Budget Geldeingang' },
    'by-production': {
      title: 'Verkäufe nach Produktion',
      option: 'Produktion',
      about: ofSales,
      words: 'Stücke',
    },
    'by-event': {
      title: 'Verkäufe nach Vorstellung',
      option: 'Vorstellung',
      about: ofSales,
      words: 'Veranstaltungen Termine',
    },
    'by-event-type': { title: 'Verkäufe nach Sparte', option: 'Sparte', about: ofSales, words: 'Sparten' },
    'by-ticket-type': {
      title: 'Verkäufe nach Ticketart',
      option: 'Ticketart',
      about: ofSales,
      words: 'Tickets und Preise',
    },
    'by-day': { title: 'Verkäufe nach Tag', option: 'Tag', about: ofSales, words: 'Tage' },
    'by-hour': {
      title: 'Verkäufe nach Stunde',
      option: 'Stunde',
      about: 'Verkäufe und Umtausche nach Wochentag und Stunde, ohne Erstattungen und importierte Verkäufe.',
      words: 'Stoßzeiten',
    },
    'by-channel': {
      title: 'Verkäufe nach Verkaufsweg',
      option: 'Verkaufsweg',
      about: 'Erstattungen und Umtausch zählen zu dem Verkaufsweg, auf dem der Auftrag entstand.',
      words: 'Kanal online Internet Kiosk API',
    },
    'by-seller': {
      title: 'Verkäufe nach Personal',
      option: 'Personal',
      about: ofSales,
      words: 'Kassenkräfte',
    },
    'by-method': {
      title: 'Verkäufe nach Zahlart',
      option: 'Zahlart',
      about:
        'Zahlungen für Tickets und Extras. Eine Geschenkkarte zählt beim Verkauf als Geld, nicht beim Einlösen.',
      words: 'Zahlarten bar Karte Geldeingang',
    },
    'by-goods': {
      title: 'Verkäufe von Extras',
      option: 'Artikel',
      about:
        'Alles außer Tickets, mit Steuer. Geschenkkarten und Anzahlungen sind Verbindlichkeiten, kein Erlös.',
      words: 'Waren Artikel Geschenkkarten Anzahlungen',
    },
    orders: {
      title: 'Aufträge',
      about: 'Die neuesten zuerst. Die Beträge umfassen nur den Teil eines Auftrags, der zum Filter passt.',
    },
    donors: {
      title: 'Spenden',
      about: 'Einschließlich gespendeter Erstattungen. Erstattete Spenden sind negativ.',
      words: 'Spender',
    },
    'occupancy-by-production': {
      title: 'Auslastung nach Produktion',
      option: 'Produktion',
      about: ofUpcoming,
    },
    occupancy: { title: 'Auslastung nach Vorstellung', option: 'Vorstellung', about: ofUpcoming },
    stock: { title: 'Restplätze nach Bereich', option: 'Bereich', about: ofUpcoming, words: 'Bestand frei' },
    production: {
      title: 'Verkaufsverlauf',
      about: ofRun,
      words: 'wie läuft der Verkauf Produktionen Laufzeit Verkaufstempo Potenzial Vergleich Premiere',
    },
    prices: {
      title: 'Preise nach Zone',
      option: 'Preiszone',
      about: `${ofRun} Jeder Platz zählt in seiner heutigen Zone.`,
      words: 'Preiszonen Saalplan Durchschnittspreis',
    },
    'price-types': { title: 'Preise nach Preisart', option: 'Preisart', about: ofRun, words: 'Preisarten' },
    weekdays: { title: 'Preise nach Wochentag', option: 'Wochentag', about: ofRun, words: 'Wochentage' },
    audience: { title: 'Beste Kunden', about: ofCustomers, words: 'Publikum' },
    'not-back': {
      title: 'Inaktive Kunden',
      about: 'Kunden, die länger nicht da waren und kein Ticket für eine kommende Vorstellung haben.',
      words: 'lange nicht da',
    },
    customers: { title: 'Verteiler', about: ofCustomers, words: 'Listen Newsletter Einwilligung' },
    'first-visits': {
      title: 'Erstbesuche',
      about: 'Kunden mit einem Ticket für eine begonnene Vorstellung. Anonyme Verkäufe zählen nicht.',
      words: 'Neukunden',
    },
    'attendance-by-production': {
      title: 'Besuch nach Produktion',
      option: 'Produktionen',
      about: ofScanned,
      words: 'ausgeblieben',
    },
    attendance: { title: 'Besuch nach Vorstellung', option: 'Vorstellungen', about: ofScanned },
    'door-exceptions': {
      title: 'Einlass-Ausnahmen',
      about:
        'Wer doppelt oder ohne gültiges Ticket eingelassen wurde, durch das Personal oder an einer Tür ohne Netz.',
    },
    day: {
      title: 'Tagesabschluss',
      about: 'Alle Schichten eines Geschäftstags, verglichen mit seinen Aufträgen.',
      words: 'Tagesprüfung Einnahmen Tresor',
    },
    corrections: {
      title: 'Erstattungen',
      option: 'Übersicht',
      about:
        'Was Rabatte, Freikarten, Erstattungen und Umtausche gekostet haben, danach die Gebühren und die Steuer im Erlös.',
      words: 'Abzüge Rabatte Freikarten Umtausch Gebühren',
    },
    'due-by-production': {
      title: 'Zu erstatten nach Produktion',
      about: 'Noch nicht ausgezahlte Erstattungen. Öffnen Sie eine Produktion, um ihre Aufträge zu sehen.',
      words: 'offene Erstattungen',
    },
    'due-back': {
      title: 'Zu erstatten nach Auftrag',
      about: 'Noch nicht ausgezahlte Erstattungen. Öffnen Sie einen Auftrag, um die Auszahlung zu erfassen.',
    },
    bookings: {
      title: 'Journal',
      about: 'Soll ist positiv, Haben negativ. Jedes Journal ergibt in der Summe null.',
      words: 'Buchhaltung Buchungen Buchungszeilen Xero QuickBooks',
    },
    tax: {
      title: 'Steuer',
      about:
        'Tickets, Gebühren und Artikel abzüglich Erstattungen, nach dem Tag der Zahlung, wie auf den Belegen.',
      words: 'Steuer nach Satz MwSt Umsatzsteuer',
    },
    statement: {
      title: 'Veranstalter',
      about: 'Alle bisherigen Verkäufe abzüglich Erstattungen. Die Gebühren bleiben beim Haus.',
      words: 'Veranstalterabrechnung Abrechnung Auszahlung',
    },
    'by-terminal': { title: 'Verkäufe nach Kasse', about: ofSales, words: 'Kassen' },
    load: {
      title: 'Verkaufsdauer',
      about: 'Verkäufe je Stunde und die mittlere Zeit vom ersten Ticket bis zum Beleg.',
      words: 'Andrang',
    },
    abandoned: {
      title: 'Abgebrochene Warenkörbe',
      about: 'Nie bezahlte Warenkörbe, gezählt seit diese Kasse die Berichte zum ersten Mal geöffnet hat.',
      words: 'Abbrüche',
    },
    seats: {
      title: 'Vorverkauf nach Bereich',
      about: 'Die verkauften Plätze einer Vorstellung, nach dem Abstand zwischen Verkauf und Vorstellung.',
      words: 'Plätze',
    },
    settlement: {
      title: 'Erlös nach Preis',
      about: 'Alle bisherigen Verkäufe für eine Vorstellung.',
      words: 'Termin Abrechnung',
    },
  },
}
