export const audit = {
  'A fee is its share of each ticket that costs anything; a tax is what its rate makes of each ticket after discounts and of each fee; discounts take no more off the tickets they are for than those cost.':
    'Eine Gebühr fällt je Ticket an, das etwas kostet; die Steuer folgt aus ihrem Satz auf Tickets nach Rabatt und auf Gebühren; Rabatte übersteigen nicht den Preis ihrer Tickets.',
  '{} is {} for {} tickets at {}': '{} beträgt {} für {} Tickets zu {}',
  '{} takes {} off tickets that cost {}': '{} zieht {} von Tickets ab, die {} kosten',
  '{} is {}, and its rate makes {}': '{} beträgt {}, der Satz ergibt {}',
  "A voucher's uses are the orders that use it, and no more than it may have.":
    'Ein Gutschein zählt so viele Einlösungen, wie Aufträge ihn nutzen, und nicht mehr als erlaubt.',
  'An e-mail has its one key in the outbox until it is forgotten, and the outbox has no other keys.':
    'Eine E-Mail hat ihren einen Schlüssel im Postausgang, bis sie vergessen wird; andere Schlüssel hat der Postausgang nicht.',
  'is not in the outbox': 'fehlt im Postausgang',
  'stands for no e-mail': 'gehört zu keiner E-Mail',
  'is not there': 'fehlt',
  'says {} uses of at most {}; {} orders use it':
    'nennt {} Einlösungen von höchstens {}; {} Aufträge nutzen ihn',
  "A gift's balance is what it was issued with less what orders were paid with it.":
    'Das Guthaben einer Geschenkkarte ist ihr Ausgabewert abzüglich ihrer Zahlungen.',
  'has {} of {}; {} was paid with it': 'hat {} von {}; {} wurden damit bezahlt',
  'Areas and ticket types are of events that there are; a seated area is of a section in the version it names, a ticket type for an area names one of its event.':
    'Bereiche und Ticketarten gehören zu vorhandenen Veranstaltungen; ein Sitzbereich nennt einen Block in seiner Version, eine Ticketart einen Bereich ihrer Veranstaltung.',
  'there is no event {}': 'die Veranstaltung {} fehlt',
  'names version {}; there is {}': 'nennt Version {}; vorhanden: {}',
  'there is no area {}': 'der Bereich {} fehlt',
  'A basket and its holds hang on the same lease.': 'Ein Warenkorb und seine Plätze hängen am selben Lease.',
  'lease {}, and its basket on {}': 'Lease {}, der Warenkorb an {}',
  'A lease that keys hang on is alive.': 'Ein Lease, an dem Schlüssel hängen, ist gültig.',
  'lease {} is over, and they are still there': 'Lease {} ist abgelaufen, doch sie sind noch da',
  'its total is {}, and its lines make {}': 'die Summe ist {}, die Zeilen ergeben {}',
  '{} of tax in a total of {}': '{} Steuer bei einer Summe von {}',
  '{} returned of {} taken': '{} erstattet bei {} Einnahme',
  '{} taken for a total of {}': '{} eingenommen bei einer Summe von {}',
  '{} taken, and {} due': '{} eingenommen und {} fällig',
  'is in a state that this release does not know: audit it with the release that wrote it':
    'hat einen Status, den diese Version nicht kennt: Prüfen Sie mit der Version, die ihn schrieb',
  '{}, and {} was kept': '{}, doch {} wurden behalten',
  'What was handed over in cash is no less than what it paid.':
    'Das gegebene Bargeld deckt den damit bezahlten Betrag.',
  '{} handed over for {}': '{} gegeben für {}',
  'An import that was taken back has left no ledger, and so no order and no audit record.':
    'Ein zurückgenommener Import hinterlässt keinen Zähler, also auch keinen Auftrag und keinen Protokolleintrag.',
  'An order that is being paid waits for a card; one that is reserved, or was let go, waits for none: its places may be gone.':
    'Ein Auftrag in Zahlung wartet auf eine Karte; ein reservierter oder freigegebener nicht, denn seine Plätze können weg sein.',
  'is being paid, and waits for no card': 'ist in Zahlung, wartet aber auf keine Karte',
  'is {}, and {} may be charged for it': 'ist {}, doch {} könnten belastet werden',
  'A basket or an order is in the currency of every event in it.':
    'Warenkorb und Auftrag haben die Währung jeder ihrer Veranstaltungen.',
  'is in {}, and event {} in {}': 'lautet auf {}, die Veranstaltung {} auf {}',
  "An order's number is its terminal's id and at least six digits.":
    'Eine Auftragsnummer besteht aus der Kennung der Kasse und mindestens sechs Ziffern.',
  '"{}" is no number of terminal {}': '„{}“ ist keine Nummer der Kasse {}',
  "An invoice's number is the id of the terminal that made its order, `I`, and at least six digits.":
    'Eine Rechnungsnummer besteht aus der Kennung der Kasse, einem I und mindestens sechs Ziffern.',
  '"{}" is no invoice number of terminal {}': '„{}“ ist keine Rechnungsnummer der Kasse {}',
  'What is on an invoice has no end of its own; what is reserved without one has.':
    'Ein Auftrag auf Rechnung hat keine Frist; eine Reservierung ohne Rechnung hat eine.',
  'ends {}, and is on invoice {}': 'endet {} und steht auf Rechnung {}',
  'is reserved, and has neither an end nor an invoice': 'ist reserviert, hat aber weder Frist noch Rechnung',
  'Money that was taken or returned has a receipt, with the number of a terminal; what is still due has none.':
    'Eingenommenes und erstattetes Geld hat eine Belegnummer; noch fälliges hat keine.',
  '{} has receipt "{}"': '{} hat den Beleg „{}“',
  '{} is due, and has receipt "{}"': '{} ist fällig und hat den Beleg „{}“',
  "A terminal's order numbers run from 1 to its ledger's last, each given once, but for those a record leaves out.":
    'Die Auftragsnummern einer Kasse laufen ab 1 lückenlos und einmalig, außer wo das Protokoll eine Lücke nennt.',
  "A terminal's receipt numbers run from 1 to its ledger's last, each given once, but for those a record leaves out.":
    'Die Belegnummern einer Kasse laufen ab 1 lückenlos und einmalig, außer wo das Protokoll eine Lücke nennt.',
  "A terminal's invoice numbers run from 1 to its ledger's last, each given once, but for those a record leaves out.":
    'Die Rechnungsnummern einer Kasse laufen ab 1 lückenlos und einmalig, außer wo das Protokoll eine Lücke nennt.',
  'nothing has {} number {}, and its last is {}': '{}: Nummer {} fehlt, die letzte ist {}',
  '{} number {} twice': '{}: Nummer {} doppelt',
  '{} numbers up to {} are given, and its last is {}': '{}: Nummern bis {} sind vergeben, die letzte ist {}',
  'Every claim but a block names a basket or an order that is there and keeps its place.':
    'Jede Belegung außer einer Sperre nennt einen vorhandenen Warenkorb oder Auftrag, der den Platz führt.',
  'its owner {} does not keep this place': 'der Inhaber {} führt diesen Platz nicht',
  'Every place that a basket or an order keeps has a claim.':
    'Jeder Platz eines Warenkorbs oder Auftrags hat eine Belegung.',
  'there is no {}: anybody can buy this place': '{} fehlt: Jeder kann diesen Platz kaufen',
  'A place is kept once, and only by the owner that its claim names.':
    'Ein Platz wird nur einmal geführt, und zwar vom Inhaber seiner Belegung.',
  'keeps {} twice': 'führt {} doppelt',
  '{} is a block': '{} ist eine Sperre',
  '{} is owned by {}': '{} gehört {}',
  "A claim has the state, ticket type and price type that its owner's line has.":
    'Eine Belegung hat Status, Ticketart und Preisart der Zeile ihres Inhabers.',
  'says "{}", and its owner "{}"': 'nennt „{}“, der Inhaber „{}“',
  'A place that is kept for a lost sale names one that nobody has decided about.':
    'Ein Platz für einen fehlenden Verkauf nennt einen, über den noch nicht entschieden ist.',
  'is kept for {}: nobody waits for that': 'ist für {} belegt: Darauf wartet niemand',
  'An address in small letters names the user who has it; a customer whom a counter made with one has its key.':
    'Eine E-Mail-Adresse verweist auf ihren Benutzer; an der Kasse angelegte Kunden mit Adresse haben diesen Verweis.',
  '{} has another address': '{} hat eine andere Adresse',
  'The members of a household name each other, and so do a double and the customer it was merged into.':
    'Die Mitglieder eines Haushalts nennen einander, ebenso eine Dublette und ihr Kunde.',
  'only one of them names the other': 'nur einer der beiden nennt den anderen',
  'An erased customer has no personal data, and an address that is kept belongs to an invoice.':
    'Ein gelöschter Kunde hat keine persönlichen Daten, und eine aufbewahrte Anschrift gehört zu einer Rechnung.',
  'it is erased, and still has personal data': 'gelöscht, hat aber noch persönliche Daten',
  'there is no such invoice': 'diese Rechnung gibt es nicht',
  'its address is not kept for it': 'der Verweis der Adresse fehlt',
  'A PIN was set by somebody whom an audit record names; one that is locked has its last try recorded.':
    'Das Protokoll nennt, wer eine PIN gesetzt hat, und bei einer gesperrten den letzten Versuch.',
  'nobody is named who set its PIN': 'wer die PIN gesetzt hat, ist nicht vermerkt',
  '{} wrong PINs were looked at': '{} falsche PINs wurden geprüft',
  'its PIN is locked, and no record tells of the last try':
    'die PIN ist gesperrt, doch der letzte Versuch ist nicht vermerkt',
  "A claim's slot is one of its area: a seat of its section, or a number below its capacity.":
    'Der Platz einer Belegung gehört zu ihrem Bereich: ein Sitz des Blocks oder eine Nummer unter der Kapazität.',
  'there is no area {} in event {}': 'der Bereich {} fehlt in Veranstaltung {}',
  '{} ends before number {}': '{} endet vor Nummer {}',
  '{} has no seat {}': '{} hat keinen Sitz {}',
  "A claim's ticket type is one of its event, sells its slot or did before a move, and has its price type or had it once.":
    'Die Ticketart einer Belegung gehört zur Veranstaltung, gilt für den Platz oder galt vor einem Umzug, und hat oder hatte die Preisart.',
  'there is no {}': '{} fehlt',
  '{} does not sell this place': '{} gilt nicht für diesen Platz',
  '{} has no price for {}': '{} hat keinen Preis für {}',
  "An event's plan is a version that was published, and the sections of such a version are stored.":
    'Der Plan einer Veranstaltung ist eine freigegebene Fassung, und deren Blöcke sind gespeichert.',
  'there is no section {}': 'der Block {} fehlt',
  'its ledger is still there': 'sein Zähler ist noch da',
  'A wheelchair place and a seat that it replaces are never both held, reserved or sold.':
    'Ein Rollstuhlplatz und ein Platz, den er ersetzt, sind nie beide gehalten, reserviert oder verkauft.',
  'stands where {} is': 'steht an der Stelle von {}',
  'A seat is kept for a guest only while their performance is being moved to another plan.':
    'Ein Platz wird nur für einen Gast freigehalten, solange dessen Vorstellung auf einen anderen Plan umzieht.',
  'is kept for a guest, and no move is going on': 'wird für einen Gast freigehalten, doch kein Umzug läuft',
  'No area has more claims than its capacity.': 'Kein Bereich hat mehr Belegungen als Plätze.',
  '{} claims, and a capacity of {}': '{} Belegungen bei {} Plätzen',
  'What a window has left to the counter is an order that exists.':
    'Was die Selbstbedienung an die Kasse verweist, ist ein Auftrag, den es gibt.',
  'there is no such order': 'einen solchen Auftrag gibt es nicht',
  'An order with a buyer has one purchase for each event in it, which says what the order says; there is no other.':
    'Ein Auftrag mit Kunde hat je Veranstaltung genau einen Kaufeintrag mit denselben Angaben.',
  'says "{}", and its order "{}"': 'nennt „{}“, der Auftrag „{}“',
  'there is no such order of this buyer for this event':
    'dieser Kunde hat keinen solchen Auftrag für die Veranstaltung',
  'A number is found: the first audit record that has it tells of its order. The last ones are those of the ledger.':
    'Der erste Protokolleintrag mit einer Nummer nennt ihren Auftrag. Die letzten Nummern sind die des Zählers.',
  'no audit record gave {}': 'kein Protokolleintrag vergab {}',
  '{} is found by a record of {}': '{} führt zu einem Eintrag über {}',
  "the ledger's last numbers are {}, and those of its last record {}":
    'die letzten Nummern des Zählers sind {}, die des letzten Eintrags {}',
  'A step that an order says was carried out on it has its audit record, and such a record is of a step of its order.':
    'Jeder Schritt eines Auftrags hat seinen Protokolleintrag, und jeder solche Eintrag seinen Schritt.',
  '{} does not tell of its step "{}"': '{} nennt den Schritt „{}“ nicht',
  '"{}" is no step of {}': '„{}“ ist kein Schritt von {}',
  'A price that was changed by hand has a reason, and an audit record with that and who said yes.':
    'Ein von Hand geänderter Preis hat einen Grund und einen Protokolleintrag mit der Zustimmung.',
  'a price was changed without a reason': 'ein Preis wurde ohne Grund geändert',
  'no record tells of a price that {} agreed to': 'kein Eintrag nennt einen Preis, dem {} zustimmte',
  'What a terminal shows as taken of an area is what the cluster has, at the same revision.':
    'Eine Kasse zeigt bei derselben Revision dieselben Plätze als belegt wie der Cluster.',
  '{} {} shown, {} stored': '{} {} angezeigt, {} gespeichert',
  "A terminal's audit records are numbered from 1 without gap, and each seals itself and the one before it.":
    'Die Protokolleinträge einer Kasse sind ab 1 lückenlos nummeriert; jeder versiegelt sich und den vorigen.',
  'its hash is not that of what it says': 'die Prüfsumme passt nicht zum Inhalt',
  'comes after number {}': 'folgt auf Nummer {}',
  'does not seal the record before it': 'versiegelt den vorigen Eintrag nicht',
  'An audit record has the last numbers that its terminal had given: each is that of the record before, or the next, unless it says that some are left out after a restore.':
    'Ein Protokolleintrag nennt die letzten Nummern seiner Kasse: die des vorigen oder die nächsten, außer er vermerkt eine Lücke nach einer Wiederherstellung.',
  'does not say which numbers were given': 'nennt die vergebenen Nummern nicht',
  '{} number {} comes after {}': '{}: Nummer {} folgt auf {}',
  "A terminal's chain of audit records ends at the number and the hash in its ledger.":
    'Das Protokoll einer Kasse endet bei Nummer und Prüfsumme ihres Zählers.',
  'terminal {} has audit records and no ledger': 'Kasse {} hat ein Protokoll, aber keinen Zähler',
  'ends at {}, and the ledger at {}': 'endet bei {}, der Zähler bei {}',
  'the ledger has another hash than record {}': 'der Zähler hat eine andere Prüfsumme als Eintrag {}',
  'A sold order has exactly one audit record of its sale, by its terminal and with its total.':
    'Ein verkaufter Auftrag hat genau einen Protokolleintrag seines Verkaufs, von seiner Kasse und mit seiner Summe.',
  'no audit record tells of its sale': 'kein Protokolleintrag nennt den Verkauf',
  '{} audit records of its sale': '{} Protokolleinträge des Verkaufs',
  'sold by {} for {}; audited by {} with {}': 'verkauft von {} für {}; protokolliert von {} mit {}',
  'tells of a sale of {}: there is none': 'nennt einen Verkauf von {}, den es nicht gibt',
  'Every key is of a kind that this application or a later release writes.':
    'Jeder Schlüssel ist von einer Art, die dieses Programm oder eine spätere Version schreibt.',
  'is of no kind that there is': 'hat keine bekannte Art',
  'Every value is JSON in the shape of its kind.': 'Jeder Wert ist JSON in der Form seiner Art.',
  'A key is written in the one form its kind has: two forms would be two owners of one place.':
    'Ein Schlüssel hat genau eine Schreibweise: Zwei wären zwei Inhaber eines Platzes.',
  '"{}" is not a number of {} digits': '„{}“ ist keine Zahl mit {} Ziffern',
  'would be written as {}': 'müsste {} heißen',
  'A value names the ids that its key is made of.': 'Ein Wert nennt die Kennungen seines Schlüssels.',
  'Nothing but baskets, holds, presence, proofs, tasks and the API’s calls and sessions hangs on a lease: what was sold never goes by itself.':
    'Nur Warenkörbe, gehaltene Plätze, Anwesenheit, Prüfungen, Aufgaben sowie Aufrufe und Sitzungen der API hängen an einem Lease: Verkauftes verfällt nie.',
  'hangs on lease {}': 'hängt an Lease {}',
  'Every basket, hold, presence, proof, task, and call or session of the API hangs on a lease: a till that dies keeps no place for ever.':
    'Warenkörbe, gehaltene Plätze, Anwesenheit, Prüfungen, Aufgaben sowie Aufrufe und Sitzungen der API hängen immer an einem Lease: Eine ausgefallene Kasse hält nichts für immer.',
  'hangs on no lease': 'hängt an keinem Lease',
  'its owner {} was given up': 'der Inhaber {} wurde aufgegeben',
  'its owner {} is not there': 'der Inhaber {} fehlt',
  'A gift card that an order sells is issued with its price while the order is paid and has it, else with nothing.':
    'Eine Geschenkkarte aus einem Auftrag ist mit ihrem Preis ausgegeben, solange der Auftrag bezahlt ist und sie enthält, sonst mit nichts.',
  "A Z report's hash seals all that it says, but for its note, its labels and its approval.":
    'Die Prüfsumme eines Z-Berichts versiegelt alles darin, außer Notiz, Bezeichnungen und Freigabe.',
  "Each Z report seals the one before it, and its hash is in the audit trail; the house keeps the last one's.":
    'Jeder Z-Bericht versiegelt den vorigen, und seine Prüfsumme steht im Protokoll; das Haus merkt sich die des letzten.',
  'A movement that somebody made has one audit record that says the same, and such a record has its movement.':
    'Zu jeder Geldbewegung, die jemand gemacht hat, gibt es einen gleichlautenden Protokolleintrag, und umgekehrt.',
  "A terminal's ledger names a shift exactly while that shift is open, with its tray in that terminal.":
    'Eine Kasse nennt eine Schicht genau so lange, wie diese offen und ihre Kassenlade in dieser Kasse ist.',
  "A settlement's hash seals all that it says and is in the audit trail, and no settlement is gone.":
    'Die Prüfsumme einer Abrechnung versiegelt alles darin und steht im Protokoll, und keine Abrechnung fehlt.',
  'its settlement is not there': 'die Abrechnung dazu fehlt',
  'Settlements and their supplements are numbered without gaps, but for those a record leaves out, and no event is in two settlements.':
    'Abrechnungen und ihre Nachträge sind lückenlos nummeriert, außer ein Eintrag vermerkt die Lücke, und keine Veranstaltung steht in zwei Abrechnungen.',
  "A settlement's sums follow from its events, its share and its costs, and in cash the safe has moved exactly what is due.":
    'Die Summen einer Abrechnung ergeben sich aus Veranstaltungen, Anteil und Kosten; bei Barzahlung hat der Tresor genau den fälligen Betrag bewegt.',
  'its sums do not add up': 'die Summen gehen nicht auf',
  'the safe has moved another sum': 'der Tresor hat einen anderen Betrag bewegt',
  'A signature names the audit record and the hash of its receipt or Z report.':
    'Eine Signatur nennt den Protokolleintrag und die Prüfsumme ihres Belegs oder Z-Berichts.',
  "A signature of the stand-in is the checksum of the stand-in's name, its counter, the time and the hash.":
    'Eine Signatur der Attrappe ist die Prüfsumme aus deren Namen, Zähler, Zeit und dem Signierten.',
  "The counters of a terminal's signatures run from 1 to its device's last, each given once.":
    'Die Signaturzähler einer Kasse laufen von 1 bis zum letzten ihres Geräts, jeder einmal vergeben.',
  'the number before it is missing': 'die Nummer davor fehlt',
  'has an event of another settlement': 'enthält eine Veranstaltung einer anderen Abrechnung',
  "Every figure of a Z report is the sum of its shift's postings and movements.":
    'Jede Zahl eines Z-Berichts ist die Summe der Buchungen und Geldbewegungen seiner Schicht.',
  "An order's total is its lines less discounts plus fees and goods; the tax in it is no more than that.":
    'Die Summe eines Auftrags ergibt sich aus seinen Tickets ohne Rabatte, mit Gebühren und Waren; die enthaltene Steuer ist nicht höher.',
  'What was taken for a sold order, less what went back of exchanges and deposits, is its total; for one not paid yet it is no more; of one that was let go nothing is kept; and no more is returned than was taken.':
    'Was für einen verkauften Auftrag eingenommen wurde, ohne Rückzahlungen aus Umtausch und Anzahlungen, ist seine Summe; bei einem unbezahlten ist es nicht mehr; von einem freigegebenen bleibt nichts; und es geht nie mehr zurück, als eingenommen wurde.',
  "A posting's money is its tickets, goods, fees and rounding, plus what is held for the customer.":
    'Das Geld einer Buchung ergibt sich aus Tickets, Waren, Gebühren und Rundung und dem, was für den Kunden verwahrt wird.',
  "A posting's running total is that of its terminal's posting before, plus its own turnover.":
    'Die laufende Summe einer Buchung ist die der vorigen Buchung ihrer Kasse und ihr eigener Umsatz.',
  'A posting that names a shift is among the audit records that this shift has noted for its report.':
    'Eine Buchung, die eine Schicht nennt, gehört zu den Protokolleinträgen, die diese Schicht für ihren Bericht vermerkt hat.',
}
