export const schema = {
  'Below zero what became due back; above zero when that was paid. paid_minor + due_minor is kept.':
    'Negativ, wenn eine Erstattung fällig wurde; positiv bei ihrer Auszahlung. paid_minor + due_minor ist der Erlös.',
  'Concert, theatre…': 'Konzert, Theater…',
  'Event and area together.': 'Veranstaltung und Bereich zusammen.',
  'Event and ticket type together.': 'Veranstaltung und Ticketart zusammen.',
  'Event, ticket type and price type with colons between them: quick to group by.':
    'Veranstaltung, Ticketart und Preisart, durch Doppelpunkte getrennt: gut zum Gruppieren.',
  'Every sum that was taken for orders or given back, on the day it was. It adds up to the same as tickets.':
    'Jeder eingenommene oder erstattete Betrag an seinem Tag. Die Summe gleicht der von tickets.',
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
  'The name on its reservation or invoice.': 'Der Name auf Reservierung oder Rechnung.',
  'The name they sign in with.': 'Der Benutzername.',
  'The number of its invoice.': 'Die Rechnungsnummer.',
  'The number of its receipt.': 'Die Belegnummer.',
  'The number of the place in its area.': 'Die Nummer des Platzes in seinem Bereich.',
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
  'What cards paid for no ticket, and has not gone back yet.':
    'Kartenzahlungen ohne Ticket, die noch nicht erstattet sind.',
  'What discounts and vouchers took off that.': 'Der Abzug durch Rabatte und Gutscheine.',
  'What it held: ticket_types has its name.': 'Der Inhalt: ticket_types hat den Namen.',
  'What it is a ticket for.': 'Wofür das Ticket gilt.',
  'What it is called.': 'Die Bezeichnung.',
  'What it is kept for: press, companion…': 'Der Zweck der Sperre, etwa Presse oder Begleitung.',
  'What it is listed at.': 'Der Listenpreis.',
  'What it settled; below zero what was given back.': 'Der beglichene Betrag; negativ bei Erstattung.',
  'What its tickets are priced in.': 'Die Währung der Preise.',
  'What its tickets cost after discounts, with fees.': 'Der Preis der Tickets nach Rabatten, mit Gebühren.',
  'What the drawer has more than amount_minor, for want of smaller coins.':
    'Was die Lade durch Rundung mehr hat als amount_minor.',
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
}
