const about = 'Die ganze Laufzeit bis jetzt. Beträge mit Steuer, ohne Gebühren, nach Erstattungen.'
const aboutPrices = `${about} Durchschnitte ohne Gratistickets.`

export const runBooks = {
  reports: {
    runs: { sheet: 'Laufzeiten', question: 'Wann läuft welche Produktion?', about: 'Die späteste zuerst.' },
    'run-dates': { sheet: 'Termine', question: 'Wie verkauft sich diese Produktion?', about },
    'run-pace': { sheet: 'Laufende Summen', question: 'Wie viel war bis zu jedem Tag verkauft?', about },
    'run-zones': {
      sheet: 'Preiszonen',
      question: 'Welcher Preis sollte sich ändern?',
      about: `${aboutPrices} Ein Platz zählt in seiner heutigen Zone.`,
    },
    'run-prices': { sheet: 'Preisarten', question: 'Welche Preisarten verkaufen sich?', about: aboutPrices },
    'run-weekdays': {
      sheet: 'Wochentage',
      question: 'Welche Wochentage füllen das Haus?',
      about: aboutPrices,
    },
    'run-seats': {
      sheet: 'Plätze der Laufzeit',
      question: 'Welche Plätze verkaufen sich?',
      about: aboutPrices,
    },
  },
  headings: {
    runDates: 'Termine',
    potential: 'Potenzial',
    shareSold: 'Auslastung',
    averagePrice: 'Ø-Preis',
    freeTickets: 'Gratis',
    ticketSales: 'Ticketumsatz',
    pricedIn: 'Währung',
    firstNight: 'Premiere',
    lastNight: 'Letzter Termin',
    dateStatus: 'Status',
    priceZone: 'Preiszone',
    topPrice: 'Höchstpreis',
    priceType: 'Preisart',
  },
  meanings: {
    potential:
      'Das Potenzial ist der höchste mögliche Umsatz: jeder Platz zum heutigen Höchstpreis seiner Zone. Hausplätze zählen als Plätze; technische Sperren, Entwürfe und abgesagte Termine nicht.',
    shareSold: 'Verkauft, als Anteil der angebotenen Plätze.',
    averagePrice: 'Ticketumsatz, geteilt durch die bezahlten Tickets.',
    freeTickets: 'Freikarten und Tickets zum Preis von null, etwa für Begleitpersonen.',
    ticketSales: 'Umsatz nach Erstattungen, ohne die Gebühren.',
    topPrice: 'Der höchste Preis für eine Person, den ein Termin für diese Zone nennt.',
  },
  values: {
    'no-zone': 'Ohne Preis',
    'date-cancelled': 'Abgesagt',
    'date-closed': 'Verkauf beendet',
    'date-draft': 'Entwurf',
  },
}
