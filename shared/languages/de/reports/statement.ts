import type { Catalogue } from '../..'
import { count, counted, isOne } from '../format'

export const statementText: Catalogue['statementText'] = {
  title: 'Veranstalterabrechnung',
  print: 'Drucken',
  draft: day => `Entwurf vom ${day}`,
  onlyIn: currency => `Nur Termine in ${currency}. Jede Währung hat ihre eigene Abrechnung.`,
  dates: n => counted(n, 'Termin', 'Termine'),
  choice: {
    label: 'Produktion',
    hint: 'Name oder Veranstalter',
    none: 'Keine Produktion passt.',
    more: 'Geben Sie einen Namen ein, um die übrigen zu finden.',
    some: (n, all) => `${count(n)} von ${count(all)} Terminen`,
    first: 'Kreuzen Sie eine Produktion an, um ihre Abrechnung zu sehen.',
    mixed:
      'Einige dieser Termine sind schon abgerechnet. Kreuzen Sie nur offene an, oder nur die einer Abrechnung.',
    tooMany: most => `Eine Abrechnung fasst bis zu ${count(most)} Termine. Kreuzen Sie weniger an.`,
  },
  terms: {
    share: 'Veranstalteranteil',
    guarantee: 'Garantie',
    greater: 'Geben Sie beides an, gilt der höhere Betrag.',
    commission: 'Kartenprovision',
    royalties: 'Tantiemen',
    costs: 'Kosten, die der Veranstalter trägt',
    moreCosts: 'Weitere Kosten',
    costName: n => `Posten ${n}: wofür`,
    costAmount: n => `Posten ${n}: Betrag`,
    costHint: 'Wofür',
    noRate: 'Von 0 bis 100.',
    noAmount: 'Geben Sie einen Betrag wie 250 ein.',
    negative: 'Darf nicht unter null liegen.',
    noName: 'Geben Sie an, wofür.',
    missing: 'Geben Sie den Veranstalteranteil ein, eine Garantie oder beides.',
    unreadable: 'Berichtigen Sie markierte Felder, und geben Sie jedem Posten Namen und Betrag.',
  },
  sheet: {
    to: promoters => `An ${promoters}`,
    byPrice: 'Verkäufe nach Preis',
    byDate: 'Verkäufe nach Termin',
    changes: 'Änderungen seit der letzten Abrechnung',
    adjustmentsAre: 'Änderungen sind an der Kasse geänderte Preise und bei Rückgaben einbehaltenes Geld.',
    places: (of, kinds) =>
      `${counted(of.capacity, 'Platz', 'Plätze')}: ${count(of.paid)} bezahlt, ${count(of.free)} gratis${of.comps ? ` (${counted(of.comps, 'Freikarte', 'Freikarten')})` : ''}, ${count(of.held)} gesperrt${kinds && ` (${kinds})`}, ${count(of.unsold)} unverkauft.`,
  },
  sums: {
    commission: (rate, sum) => `Kartenprovision, ${rate} von ${sum} Kartenzahlungen`,
    royalties: rate => `Tantiemen, ${rate} vom Netto`,
    shared: 'Nach Abzügen',
    share: rate => `Veranstalteranteil, ${rate}`,
    guarantee: 'Garantie',
    greater: 'Der höhere Betrag',
    settled: mark => `Abgerechnet in ${mark}, vor Kosten`,
    cost: what => (what ? `Kosten: ${what}` : 'Kosten'),
    payOut: 'Auszuzahlen',
    owed: 'Der Veranstalter schuldet dem Haus',
  },
  payment: 'Zahlung',
  ways: { transfer: 'Per Überweisung', cash: 'Bar am Tresor' },
  safeHolds: sum => `Im Tresor liegen ${sum}.`,
  noWay: 'Wählen Sie Überweisung oder bar.',
  askAsOne: n => `Mit ${n} Veranstaltern gemeinsam abrechnen? Das lässt sich nicht zurücknehmen.`,
  severalPromoters: names => `Diese Termine haben verschiedene Veranstalter: ${names}.`,
  changedSince: number =>
    `Abrechnung ${number} ist abgeschlossen. Dies ist ein Nachtrag zu denselben Bedingungen.`,
  unchangedSince: (number, supplement) =>
    `Abrechnung ${number} ist abgeschlossen. ${supplement ? `Seit Nachtrag ${supplement}` : 'Seither'} hat sich nichts geändert.`,
  changed: 'Verkäufe geändert',
  needsSupplement:
    'Die Verkäufe haben sich seither geändert. Gehen Sie zurück, und kreuzen Sie die Termine für einen Nachtrag an.',
  cancelled: (event, tickets) =>
    `${event}: abgesagt, ${counted(tickets, 'Ticket', 'Tickets')} zurückgenommen.`,
  guaranteedBefore: n =>
    `Abrechnung ${n} über andere Termine dieser Produktion enthielt schon eine Garantie.`,
  guaranteeOfCancelled: 'Die Garantie zählt trotz der Absage voll. Prüfen Sie, ob sie geschuldet ist.',
  notBegun: (run, n) =>
    isOne(n)
      ? `${run} hat noch nicht begonnen.`
      : `${counted(n, 'Termin', 'Termine')} haben noch nicht begonnen: ${run}.`,
  notBegunMore: 'Wenn Sie jetzt abrechnen, brauchen spätere Verkäufe und Erstattungen einen Nachtrag.',
  bookedAtOnce:
    'Der Abschluss bucht das Geld als eingegangen. Senden Sie den Entwurf, und schließen Sie nach dem Eingang ab.',
  safeIsShort: 'Laut den Büchern liegt weniger im Tresor. Zahlen Sie wirklich bar und nicht per Überweisung?',
  isRight: 'Diese Zahlen stimmen. Nach dem Abschluss lassen sie sich nicht mehr ändern.',
  close: 'Abrechnung abschließen',
  closeSupplement: 'Nachtrag abschließen',
  closed: 'Abgeschlossene Abrechnungen',
  settlement: number => `Abrechnung ${number}`,
  supplement: (number, supplement) => `Abrechnung ${number}, Nachtrag ${supplement}`,
  closedBy: (name, day) => `Abgeschlossen von ${name} am ${day}`,
  paidInCash: movement => `Bar am Tresor bezahlt, Geldbewegung ${movement}.`,
  receivedByTransfer: 'Als per Überweisung erhalten gebucht.',
  paidByTransfer: 'Wird per Überweisung bezahlt.',
  back: 'Zurück',
  signatures: ['Für das Haus: Datum, Unterschrift', 'Für den Veranstalter: Datum, Unterschrift'],
}
