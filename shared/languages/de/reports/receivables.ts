import type { Catalogue } from '../..'

export const receivablesText: Catalogue['receivablesText'] = {
  meanings: {
    advance:
      'Einnahmen für Vorstellungen, die noch nicht begonnen haben, mit Anzahlungen, Verkäufen von Vorverkaufsstellen und ihrem Anteil an Abos, abzüglich Erstattungen und ohne Gebühren.',
    amountOwed:
      'Die Summe des Auftrags abzüglich Anzahlungen. Bei einer Vorverkaufsstelle ihre Verkäufe abzüglich ihrer Erstattungen, auch wenn sie schon gezahlt hat.',
    dueDate:
      'Das Zahlungsziel der Rechnung oder der Tag, an dem die Reservierung abläuft. Nach einer Anzahlung der Tag der ersten Vorstellung.',
    daysOverdue: 'Die Zahl der Tage seit der Fälligkeit.',
    overdue: 'Der Betrag, dessen Fälligkeit verstrichen ist.',
  },
  page: {
    title: 'Offene Posten',
    about: 'Wer Ihnen Geld schuldet, nach Fälligkeit geordnet. Ein Klick auf eine Zeile öffnet den Auftrag.',
    words:
      'unbezahlt schuldet überfällig Forderungen Debitoren Schuldner Rechnungen Reservierungen Vorverkaufsstellen',
  },
  none: { title: 'Keine offenen Posten', body: 'Hier erscheinen unbezahlte Rechnungen und Reservierungen.' },
  ofAgencies: amount => `Enthält ${amount} von Vorverkaufsstellen, die vielleicht schon gezahlt haben.`,
}
