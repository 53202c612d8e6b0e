export const schema = {
  'Every order as it stands now, whatever became of it.': 'Jeder Auftrag nach aktuellem Stand.',
  'What tickets are sold for, as it is called now.': 'Die Veranstaltungen mit ihren aktuellen Namen.',
  'The houses that events are in.': 'Die Spielstätten.',
  'The parts of each event’s house.': 'Die Bereiche jeder Veranstaltung.',
  'Seats that are taken out while the wheelchair place on their spot is taken.':
    'Sitze, die entfallen, solange der Rollstuhlplatz an ihrer Stelle belegt ist.',
  'The seats of each price zone, in runs of numbers.': 'Die Sitze jeder Preiszone, in Folgen von Nummern.',
  'The price zone’s id.': 'Die Kennung der Preiszone.',
  'The first number of the run.': 'Die erste Nummer der Folge.',
  'The last number of the run.': 'Die letzte Nummer der Folge.',
  'What each ticket type sells: an area, or price zones.':
    'Was jede Ticketart verkauft: einen Bereich oder Preiszonen.',
  'What was on sale for each event.': 'Die Ticketarten jeder Veranstaltung.',
  'Places that the house keeps back now.': 'Plätze, die gerade gesperrt sind.',
  'Who sells, and who buys with a name.': 'Personal und Kunden mit Namen.',
  'The tills of the house.': 'Die Kassen des Hauses.',
  'Below zero what became due back; above zero when that was paid. paid_minor + due_minor is kept.':
    'Negativ, wenn eine Erstattung fällig wurde; positiv bei ihrer Auszahlung. paid_minor + due_minor ist der Erlös.',
  'Concert, theatre…': 'Konzert, Theater…',
  'Event and area together.': 'Veranstaltung und Bereich zusammen.',
  'Event and ticket type together.': 'Veranstaltung und Ticketart zusammen.',
  'Event, ticket type and price type with colons between them: quick to group by.':
    'Veranstaltung, Ticketart und Preisart, durch Doppelpunkte getrennt: gut zum Gruppieren.',
  'Every sum that was taken for orders or given back, on the day it was. It pays for tickets, goods and deposits.':
    'Jeder eingenommene oder erstattete Betrag an seinem Tag. Er bezahlt Tickets, Waren und Anzahlungen.',
  'Every ticket that was sold, given back or exchanged: one row each time. Sums over it are what the house took.':
    'Jedes verkaufte, erstattete oder umgetauschte Ticket, je Vorgang eine Zeile. Die Summen sind die Einnahmen.',
  'From the opening of its basket until it was made.': 'Vom Öffnen des Warenkorbs bis zum Auftrag.',
  'How many of them.': 'Die Anzahl.',
  'How many people it holds.': 'Wie viele Personen hineinpassen.',
  'How many places it has.': 'Die Zahl der Plätze.',
  'How many tickets it keeps.': 'Wie viele Tickets er noch hat.',
  'How many tickets the order has more: 1, or -1. 0 where only money moved: paid back after the ticket was.':
    'Änderung der Ticketzahl: 1 oder -1. 0, wenn nur Geld floss, etwa bei späterer Auszahlung.',
  'Its city.': 'Der Ort.',
  'Its currency.': 'Die Währung.',
  'Its id, such as T03.': 'Die Kennung, etwa T03.',
  'Its id.': 'Die Kennung.',
  'Its name.': 'Der Name.',
  'Its number, as people say it: T03-000123.': 'Die Nummer, wie sie auf dem Beleg steht: T03-000123.',
  'Its weekday: 1 is Monday.': 'Der Wochentag: 1 ist Montag.',
  'Places that are kept for an order which is not paid yet. No revenue.':
    'Plätze, die für einen unbezahlten Auftrag belegt sind. Kein Umsatz.',
  'The area’s id.': 'Die Kennung des Bereichs.',
  'The business day it belongs to: a sale at one in the morning is the evening’s, not the next day’s.':
    'Der Geschäftstag: Ein Verkauf um ein Uhr nachts gehört zum Vorabend.',
  'The business day of the performance.': 'Der Geschäftstag der Vorstellung.',
  'The event’s id.': 'Die Kennung der Veranstaltung.',
  'The event’s name.': 'Der Name der Veranstaltung.',
  'The fee on it.': 'Die Gebühr darauf.',
  'The hour it begins at, on the house’s clock.': 'Die Stunde des Beginns, in der Zeit des Hauses.',
  'The hour on the house’s clock, 0 to 23.': 'Die Stunde in der Zeit des Hauses, 0 bis 23.',
  'The id of the section that has its seats.': 'Die Kennung des Blocks mit den Sitzen.',
  'The name on its reservation or invoice.': 'Der Name auf Reservierung oder Rechnung.',
  'The name they sign in with.': 'Der Benutzername.',
  'The number of its invoice.': 'Die Rechnungsnummer.',
  'The number of its receipt.': 'Die Belegnummer.',
  'The number of the place in its area.': 'Die Nummer des Platzes in seinem Bereich.',
  'The number of the wheelchair place.': 'Die Nummer des Rollstuhlplatzes.',
  'The order it stands in.': 'Der zugehörige Auftrag.',
  'The order it was to become. What became of it stands in orders; without one there, nothing.':
    'Der geplante Auftrag. Fehlt er in orders, kam er nicht zustande.',
  'The order’s currency, such as EUR. Amounts in two currencies are never added up.':
    'Die Währung des Auftrags, etwa EUR. Beträge zweier Währungen werden nie addiert.',
  'The part of the house.': 'Der Bereich des Hauses.',
  'The payment’s own id.': 'Die Kennung der Zahlung.',
  'The place: event, area and number together.': 'Der Platz: Veranstaltung, Bereich und Nummer zusammen.',
  'The rate of its order, in hundredths of a percent.': 'Der Steuersatz des Auftrags in Hundertstel Prozent.',
  'The same as tickets, with the names of everything as it is called now. Most questions begin here.':
    'Wie tickets, aber mit allen aktuellen Namen. Die meisten Abfragen beginnen hier.',
  'The same in words, as the ticket says it.': 'Dasselbe in Worten, wie auf dem Ticket.',
  'The seller’s own name.': 'Der Name der verkaufenden Person.',
  'The tax that is in paid_minor + due_minor.': 'Die Steuer in paid_minor + due_minor.',
  'The telephone number on its reservation.': 'Die Telefonnummer auf der Reservierung.',
  'The ticket type’s id.': 'Die Kennung der Ticketart.',
  'The ticket type’s name.': 'Der Name der Ticketart.',
  'The till it was done at, such as T03.': 'Die Kasse des Vorgangs, etwa T03.',
  'The username of the buyer, where there is one.': 'Der Benutzername des Kunden, falls es einen gibt.',
  'The username of who did it.': 'Der Benutzername der handelnden Person.',
  'The venue it is in: venues has its name.': 'Die Spielstätte: venues hat ihren Namen.',
  'The venue’s id.': 'Die Kennung der Spielstätte.',
  'The weekday of that business day: 1 is Monday, 7 is Sunday.':
    'Der Wochentag des Geschäftstags: 1 ist Montag, 7 ist Sonntag.',
  'Their own name.': 'Der Name der Person.',
  'Their telephone number.': 'Die Telefonnummer der Person.',
  'Till and basket together. A basket that was handed over has another, and the same order.':
    'Kasse und Warenkorb zusammen. Nach einer Übergabe ändert sich der Wert, der Auftrag bleibt.',
  'Venue and section together.': 'Spielstätte und Block zusammen.',
  'What cards paid for no ticket, and has not gone back yet.':
    'Kartenzahlungen ohne Ticket, die noch nicht erstattet sind.',
  'What discounts and vouchers took off that.': 'Der Abzug durch Rabatte und Gutscheine.',
  'What it held: ticket_types has its name.': 'Der Inhalt: ticket_types hat den Namen.',
  'What it is a ticket for.': 'Wofür das Ticket gilt.',
  'What it is called.': 'Die Bezeichnung.',
  'For an unattended terminal: the till that runs it.':
    'Bei einer Kasse ohne Bedienung: die Kasse, auf der sie läuft.',
  'What it is kept for: press, companion…': 'Der Zweck der Sperre, etwa Presse oder Begleitung.',
  'What it is listed at.': 'Der Listenpreis.',
  'What it settled; below zero what was given back.': 'Der beglichene Betrag; negativ bei Erstattung.',
  'What its tickets are priced in.': 'Die Währung der Preise.',
  'What its tickets and goods cost after discounts, with fees.':
    'Der Preis der Tickets und Waren nach Rabatten, mit Gebühren.',
  'What the drawer has more than amount_minor, for want of smaller coins.':
    'Was die Kassenlade durch Rundung mehr hat als amount_minor.',
  'What the ticket says of the place, such as Row F, seat 9.':
    'Die gespeicherte Bezeichnung des Platzes mit Reihe und Nummer.',
  'What the till is called.': 'Der Name der Kasse.',
  'What was asked for it, before discounts and fees.': 'Der verlangte Preis vor Rabatten und Gebühren.',
  'What was asked for it.': 'Der verlangte Preis.',
  'What was asked for them together.': 'Der verlangte Preis für alle zusammen.',
  'What was in each basket last, by event and ticket type: seen while this copy was kept, since the cluster forgets baskets.':
    'Der letzte Inhalt jedes Warenkorbs nach Veranstaltung und Ticketart, seit es diese Kopie gibt: Der Cluster vergisst Warenkörbe.',
  'What was on sale: ticket_types has its name.': 'Die Ticketart: ticket_types hat den Namen.',
  'What was taken for it, tax and fee included; below zero what was given back.':
    'Die Einnahme mit Steuer und Gebühr; negativ bei Erstattung.',
  'When it begins, in UTC.': 'Der Beginn in UTC.',
  'When it happened, in UTC.': 'Der Zeitpunkt in UTC.',
  'When it was gone; empty while it is open.': 'Sein Ende; leer, solange er offen ist.',
  'When its basket was opened.': 'Wann der Warenkorb geöffnet wurde.',
  'When its reservation ends.': 'Wann die Reservierung endet.',
  'When its time was over, unless it ended before.': 'Wann seine Zeit ablief, falls er nicht vorher endete.',
  'When the event begins, in UTC.': 'Der Beginn der Veranstaltung in UTC.',
  'Where it is, as the ticket says it.': 'Der Ort, wie auf dem Ticket.',
  'Whether it was given away.': 'Ob es eine Freikarte war.',
  'Which of its prices: adult, child…': 'Die Kennung der Preisart.',
  'Who presents it.': 'Der Veranstalter.',
  'Why, in the words of who blocked it.': 'Der angegebene Grund der Sperre.',
  'cash, card, gift, voucher, transfer or invoice.':
    '„cash“, „card“, „gift“, „voucher“, „transfer“ oder „invoice“.',
  'cashier, manager, admin or customer.': '„cashier“, „manager“, „admin“ oder „customer“.',
  'draft, on-sale, closed, cancelled or archived.':
    '„draft“, „on-sale“, „closed“, „cancelled“ oder „archived“.',
  'in, or out for money given back.': '„in“, oder „out“ bei Erstattung.',
  'paid_minor where the movement is a refund, else 0: its sum is what was given back.':
    'paid_minor bei einer Erstattung, sonst 0: Die Summe ist das Erstattete.',
  'sale, refund or exchange. An exchange has a row for what went and one for what came.':
    '„sale“, „refund“ oder „exchange“. Ein Umtausch hat je eine Zeile für das alte und das neue Ticket.',
  'sold, reserved, paying, released or void.': '„sold“, „reserved“, „paying“, „released“ oder „void“.',
  'Every article and gift card that was sold or given back.':
    'Jeder verkaufte oder zurückgegebene Artikel und jede Geschenkkarte.',
  'article or gift.': 'article für Artikel, gift für Geschenkkarten.',
  '1, or -1 if it came back.': '1, oder -1 bei einer Rückgabe.',
  'The rate of its tax, in hundredths of a percent.': 'Der Steuersatz in Hundertstel Prozent.',
  'The tax that is in paid_minor.': 'Die Steuer in paid_minor.',
  'Every deposit that was taken, used or returned.':
    'Jede angenommene, verrechnete oder erstattete Anzahlung.',
  'How much more the house holds in deposits.': 'Wie viel mehr das Haus an Anzahlungen hält.',
  'Below zero what became due back; above zero when that was paid.':
    'Negativ, was zu erstatten wurde; positiv bei der Auszahlung.',
  'The business day on which it is booked.': 'Der Geschäftstag der Buchung.',
  'Cash that moved without a sale.': 'Bargeld, das ohne Verkauf floss.',
  'Day and number together.': 'Tag und Nummer zusammen.',
  'Its number.': 'Die Nummer.',
  'float, drop, petty-cash, bank-bag…': 'Die Art: float, drop, petty-cash, bank-bag…',
  'The account that it left: cash, safe…': 'Das Konto, von dem es kam: cash, safe…',
  'The account that it went to.': 'Das Konto, auf das es ging.',
  'Why, in the words of who moved it.': 'Der angegebene Grund.',
  'How much.': 'Der Betrag.',
  'The count of each closed shift, by currency.': 'Die Zählung jeder abgeschlossenen Schicht, nach Währung.',
  'The number of its Z report.': 'Die Nummer des Z-Berichts.',
  'The number of its shift.': 'Die Nummer der Schicht.',
  'cash for a tray, or safe.': 'cash für eine Kassenlade, safe für den Tresor.',
  'The cash that was counted, without the float and the movements.':
    'Das gezählte Bargeld ohne Anfangsbestand und Bewegungen.',
  'Gift cards that a manager issued or cancelled, without a sale.':
    'Geschenkkarten, die die Leitung ohne Verkauf ausgab oder stornierte.',
  'Settlements with promoters that are paid by transfer.':
    'Abrechnungen mit Veranstaltern, die per Überweisung bezahlt werden.',
  'Number and supplement together.': 'Nummer und Nachtrag zusammen.',
  '#3 is settlement 3, and #3.1 its first supplement.': '#3 ist Abrechnung 3, und #3.1 ihr erster Nachtrag.',
  'What the promoter gets; below zero what the promoter owes.':
    'Was der Veranstalter erhält; negativ, was er schuldet.',
  'Till and number of its audit record together.': 'Kasse und Nummer des Protokolleintrags zusammen.',
  'What was put on the card; below zero what was taken off.':
    'Der aufgeladene Betrag; negativ, was abgezogen wurde.',
  'How much more is owed in tickets until the performance. Fees are not part of it.':
    'Wie viel mehr bis zur Vorstellung in Tickets geschuldet ist, ohne Gebühren.',
  'The business day of the performance, as the ticket says it.':
    'Der Geschäftstag der Vorstellung laut Ticket.',
  'Card payments that have bought nothing, and their paying back. They are not in payments.':
    'Kartenzahlungen ohne Kauf und ihre Erstattung. Sie stehen nicht in payments.',
}
