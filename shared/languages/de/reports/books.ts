import type { Catalogue } from '../..'
import { tables } from '../exports/tables'
import { receivablesText } from './receivables'
import { visitorsText } from './visitors'

export const booksText: Catalogue['booksText'] = {
  ...tables,
  meanings: {
    ...visitorsText.meanings,
    ...receivablesText.meanings,
    potential:
      'Das Potenzial ist der höchste mögliche Umsatz: jeder Platz zum heutigen Höchstpreis seiner Zone. Hausplätze zählen als Plätze; technische Sperren, Entwürfe und abgesagte Termine nicht.',
    shareSold: 'Verkauft, als Anteil der angebotenen Plätze.',
    averagePrice: 'Ticketumsatz, geteilt durch die bezahlten Tickets.',
    freeTickets: 'Freikarten und Tickets zum Preis von null, etwa für Begleitpersonen.',
    ticketSales: 'Umsatz nach Erstattungen, ohne die Gebühren.',
    topPrice: 'Der höchste Preis für eine Person, den ein Termin für diese Zone nennt.',
    sold: 'Bezahlte oder verschenkte Plätze, die nicht zurückkamen.',
    reserved: 'Plätze, die auf Zahlung warten: Reservierungen, offene Rechnungen und offene Kartenzahlungen.',
    houseSold: 'Der Anteil der verkauften Plätze einer Vorstellung, gleich wann sie verkauft wurden.',
    blocked: 'Plätze, die das Haus nicht verkauft.',
    available:
      'Plätze mit Preis, die weder verkauft noch reserviert noch gesperrt sind, ohne barrierefreie Plätze.',
    accessSeats: 'Freie Rollstuhl- und Begleitplätze. Sie werden nur auf Wunsch verkauft.',
    tickets: 'Verkaufte Tickets abzüglich der zurückgegebenen.',
    unpriced: 'Freie Plätze, für die es kein Ticket gibt.',
    adjustments: 'Freikarten und Preisänderungen an der Kasse, und bei Rückgaben einbehaltenes Geld.',
    ticketsOfSales: 'Verkaufte Tickets, auch die später zurückgegebenen.',
    ticketsOfRow: 'Wie viele Tickets das betrifft.',
    firstDate:
      'Der früheste der Termine, die diese Zeile summiert, als Geschäftstag: Eine Vorstellung kurz nach Mitternacht zählt zum Vortag.',
    datesInRow: 'Wie viele Termine diese Zeile summiert.',
    received: 'Was in Kassenladen und auf die Bank kam, abzüglich des Erstatteten.',
    paidWithoutMoney:
      'Eingelöste Geschenkkarten und Gutscheine, abzüglich des Zurückgebuchten und Gespendeten. Es floss kein Geld.',
    givenBackOrUsed: 'Erstattungen und Anzahlungen, die in den Preis ihres Auftrags eingingen.',
    soldAt: 'Wann der Auftrag verkauft wurde.',
    payments: 'Wie oft so bezahlt wurde, ohne Erstattungen und kostenlose Aufträge.',
    taken: 'Was bezahlt wurde, mit Gebühren und Steuer. Ein Umtausch zählt mit seiner Differenz.',
    givenBack: 'Geld, das an Kunden zurückging.',
    dueBack:
      'Geld, das Kunden noch zurückbekommen, etwa nach einer Absage. Mit der Auszahlung zählt es als erstattet.',
    kept: 'Einnahmen abzüglich des Erstatteten und noch zu Erstattenden.',
    besideTickets:
      'Geld für Artikel, Geschenkkarten und Anzahlungen, ohne Erstattetes und Verrechnetes. Es steht in keiner anderen Spalte.',
    balance: 'Einnahmen abzüglich des Erstatteten.',
    net: 'Erlös ohne Gebühren und ohne die Steuer in den Tickets.',
    chargedInError: 'Kartenzahlungen, für die niemand ein Ticket erhielt. Sie sind kein Erlös.',
    came: 'Verkaufte Tickets, die mindestens einmal eingelassen wurden.',
    noShows: 'Verkaufte Tickets, die bisher nicht eingelassen wurden.',
    entries: 'Eingelassene Tickets, ein Pass einmal je Tag, und Gäste ohne Ticket.',
    exceptions: 'Wie oft jemand doppelt oder trotz eines Einwands hereinkam.',
  },
}
