import type { Catalogue } from '../..'

export const rule: Catalogue['messages']['rule'] = {
  'order-charges':
    'Eine Gebühr fällt je Ticket an, das etwas kostet; die Steuer folgt aus ihrem Satz auf Tickets nach Rabatt und auf Gebühren; Rabatte übersteigen nicht den Preis ihrer Tickets.',
  'voucher-uses':
    'Ein Gutschein zählt so viele Einlösungen, wie Aufträge ihn nutzen, und nicht mehr als erlaubt.',
  'gift-balance': 'Das Guthaben einer Geschenkkarte ist ihr Ausgabewert abzüglich ihrer Zahlungen.',
  'gift-sold':
    'Eine Geschenkkarte aus einem Auftrag ist mit ihrem Preis ausgegeben, solange der Auftrag bezahlt ist und sie enthält, sonst mit nichts.',
  'z-hash': 'Die Prüfsumme eines Z-Berichts versiegelt alles darin, außer Notiz, Bezeichnungen und Freigabe.',
  'z-chain':
    'Jeder Z-Bericht versiegelt den vorigen, und seine Prüfsumme steht im Protokoll; das Haus merkt sich die des letzten.',
  'movement-record':
    'Zu jeder Geldbewegung, die jemand gemacht hat, gibt es einen gleichlautenden Protokolleintrag, und umgekehrt.',
  'tray-in-till':
    'Eine Kasse nennt eine Schicht genau so lange, wie diese offen und ihre Kassenlade in dieser Kasse ist.',
  'z-figures': 'Jede Zahl eines Z-Berichts ist die Summe der Buchungen und Geldbewegungen seiner Schicht.',
  'picture-references': 'Das Logo und jedes Bild einer Produktion sind gespeichert.',
  'house-references':
    'Bereiche und Ticketarten gehören zu vorhandenen Veranstaltungen; ein Sitzbereich nennt einen Block in seiner Version, eine Ticketart einen Bereich ihrer Veranstaltung.',
  'plan-references':
    'Der Plan einer Veranstaltung ist eine freigegebene Fassung, und deren Blöcke sind gespeichert.',
  'import-gone':
    'Ein zurückgenommener Import hinterlässt keinen Zähler, also auch keinen Auftrag und keinen Protokolleintrag.',
  'basket-lease': 'Ein Warenkorb und seine Plätze hängen am selben Lease.',
  'lease-over': 'Ein Lease, an dem Schlüssel hängen, ist gültig.',
  'outbox-index':
    'Eine E-Mail hat ihren einen Schlüssel im Postausgang, bis sie vergessen wird; andere Schlüssel hat der Postausgang nicht.',
  'order-total':
    'Die Summe eines Auftrags ergibt sich aus seinen Tickets ohne Rabatte, mit Gebühren und Waren; die enthaltene Steuer ist nicht höher.',
  'order-entries':
    'Die Buchungszeilen eines Auftrags ergeben seine Zahlungen und Erstattungen, und keine Zahlung wird über ihren Betrag hinaus erstattet.',
  'order-paid':
    'Was für einen verkauften Auftrag eingenommen wurde, ohne Rückzahlungen aus Umtausch und Anzahlungen, ist seine Summe; bei einem unbezahlten ist es nicht mehr; von einem freigegebenen bleibt nichts; und es geht nie mehr zurück, als eingenommen wurde.',
  'cash-tendered': 'Das gegebene Bargeld deckt den damit bezahlten Betrag.',
  'card-waits':
    'Ein Auftrag in Zahlung wartet auf eine Karte; ein reservierter oder freigegebener nicht, denn seine Plätze können weg sein.',
  'stripe-payment': 'Eine Stripe-Zahlung darf nur einmal und nur in einem Auftrag verbucht sein.',
  'stripe-refunds':
    'Die gezahlten und fälligen Erstattungen zu einer Stripe-Zahlung dürfen deren Betrag nicht übersteigen.',
  'queued-refund': 'Eine Erstattung, die auf Stripe wartet, muss in ihrem Auftrag als gezahlt verbucht sein.',
  'one-currency': 'Warenkorb und Auftrag haben die Währung jeder ihrer Veranstaltungen.',
  'order-number': 'Eine Auftragsnummer besteht aus der Kennung der Kasse und mindestens sechs Ziffern.',
  'invoice-number':
    'Eine Rechnungsnummer besteht aus der Kennung der Kasse, einem I und mindestens sechs Ziffern.',
  'reservation-end': 'Ein Auftrag auf Rechnung hat keine Frist; eine Reservierung ohne Rechnung hat eine.',
  'receipt-given': 'Eingenommenes und erstattetes Geld hat eine Belegnummer; noch fälliges hat keine.',
  'order-numbers':
    'Die Auftragsnummern einer Kasse laufen ab 1 lückenlos und einmalig, außer wo das Protokoll eine Lücke nennt.',
  'receipt-numbers':
    'Die Belegnummern einer Kasse laufen ab 1 lückenlos und einmalig, außer wo das Protokoll eine Lücke nennt.',
  'invoice-numbers':
    'Die Rechnungsnummern einer Kasse laufen ab 1 lückenlos und einmalig, außer wo das Protokoll eine Lücke nennt.',
  'claim-owner':
    'Jede Belegung außer einer Sperre nennt einen vorhandenen Warenkorb oder Auftrag, der den Platz führt.',
  'owner-claim': 'Jeder Platz eines Warenkorbs oder Auftrags hat eine Belegung.',
  'one-owner': 'Ein Platz wird nur einmal geführt, und zwar vom Inhaber seiner Belegung.',
  'claim-agrees': 'Eine Belegung hat Status, Ticketart und Preisart der Zeile ihres Inhabers.',
  'lent-place': 'Ein Platz, der aus einer Sperre verkauft wurde, gehört zu einer Veranstaltung, die es gibt.',
  'lost-place': 'Ein Platz für einen fehlenden Verkauf nennt einen, über den noch nicht entschieden ist.',
  'offer-order': 'Was eine Warteliste angeboten hat, ist ein Auftrag, den es gibt.',
  'email-address':
    'Eine E-Mail-Adresse verweist auf ihren Benutzer; an der Kasse angelegte Kunden mit Adresse haben diesen Verweis.',
  'pin-trail': 'Das Protokoll nennt, wer eine PIN gesetzt hat, und bei einer gesperrten den letzten Versuch.',
  'customer-links': 'Die Mitglieder eines Haushalts nennen einander, ebenso eine Dublette und ihr Kunde.',
  erasure:
    'Ein gelöschter Kunde hat keine persönlichen Daten, und eine aufbewahrte Anschrift gehört zu einer Rechnung.',
  'paper-order': 'Jeder Umschlag und jedes erfasste Blankoticket gehört zu einem Auftrag, den es gibt.',
  'scan-once': 'Jeder Scan am Einlass ist einmal verzeichnet.',
  'pickup-order': 'Was das Publikumsfenster an die Kasse verweist, ist ein Auftrag, den es gibt.',
  'claim-place':
    'Der Platz einer Belegung gehört zu ihrem Bereich: ein Sitz des Blocks oder eine Nummer unter der Kapazität.',
  'claim-ticket-type':
    'Die Ticketart einer Belegung gehört zur Veranstaltung, gilt für den Platz oder galt vor einem Umzug, und hat oder hatte die Preisart.',
  capacity: 'Kein Bereich hat mehr Belegungen als Plätze.',
  'one-spot':
    'Ein Rollstuhlplatz und ein Platz, den er ersetzt, sind nie beide gehalten, reserviert oder verkauft.',
  'kept-seat':
    'Ein Platz wird nur für einen Gast freigehalten, solange dessen Vorstellung auf einen anderen Plan umzieht.',
  'posting-balance':
    'Das Geld einer Buchung ergibt sich aus Tickets, Waren, Gebühren und Rundung und dem, was für den Kunden verwahrt wird.',
  'running-total':
    'Die laufende Summe einer Buchung ist die der vorigen Buchung ihrer Kasse und ihr eigener Umsatz.',
  'posting-stint':
    'Eine Buchung, die eine Schicht nennt, gehört zu den Protokolleinträgen, die diese Schicht für ihren Bericht vermerkt hat.',
  'order-postings':
    'Die Buchungen eines Auftrags ergeben sein Geld je Zahlart und seinen Erlös, außer eine ältere Version oder eine Wiederherstellung war beteiligt.',
  'purchase-index':
    'Ein Auftrag mit Kunde hat je Veranstaltung genau einen Kaufeintrag mit denselben Angaben.',
  'number-record':
    'Der erste Protokolleintrag mit einer Nummer nennt ihren Auftrag. Die letzten Nummern sind die des Zählers.',
  'order-steps':
    'Jeder Schritt eines Auftrags hat seinen Protokolleintrag, und jeder solche Eintrag seinen Schritt.',
  'price-by-hand':
    'Ein von Hand geänderter Preis hat einen Grund und einen Protokolleintrag mit der Zustimmung.',
  'settlement-seal':
    'Die Prüfsumme einer Abrechnung versiegelt alles darin und steht im Protokoll, und keine Abrechnung fehlt.',
  'settlement-order':
    'Abrechnungen und ihre Nachträge sind lückenlos nummeriert, außer ein Eintrag vermerkt die Lücke, und keine Veranstaltung steht in zwei Abrechnungen.',
  'settlement-sums':
    'Die Summen einer Abrechnung ergeben sich aus Veranstaltungen, Anteil und Kosten; bei Barzahlung hat der Tresor genau den fälligen Betrag bewegt.',
  'month-seal': 'Ein abgeschlossener Monat bleibt abgeschlossen und behält seine Buchungszeilen.',
  'signature-paper':
    'Eine Signatur nennt den Protokolleintrag und die Prüfsumme ihres Belegs oder Z-Berichts.',
  'signature-value':
    'Eine Signatur der Attrappe ist die Prüfsumme aus deren Namen, Zähler, Zeit und dem Signierten.',
  'signature-counters':
    'Die Signaturzähler einer Kasse laufen von 1 bis zum letzten ihres Geräts, jeder einmal vergeben.',
  'terminal-counts': 'Eine Kasse zeigt bei derselben Revision dieselben Plätze als belegt wie der Cluster.',
  'audit-chain':
    'Die Protokolleinträge einer Kasse sind ab 1 lückenlos nummeriert; jeder versiegelt sich und den vorigen.',
  'audit-numbers':
    'Ein Protokolleintrag nennt die letzten Nummern seiner Kasse: die des vorigen oder die nächsten, außer er vermerkt eine Lücke nach einer Wiederherstellung.',
  'audit-ledger': 'Das Protokoll einer Kasse endet bei Nummer und Prüfsumme ihres Zählers.',
  'sale-audit':
    'Ein verkaufter Auftrag hat genau einen Protokolleintrag seines Verkaufs, von seiner Kasse und mit seiner Summe.',
  'unknown-key': 'Jeder Schlüssel ist von einer Art, die dieses Programm oder eine spätere Version schreibt.',
  'unreadable-value': 'Jeder Wert ist JSON in der Form seiner Art.',
  'key-form': 'Ein Schlüssel hat genau eine Schreibweise: Zwei wären zwei Inhaber eines Platzes.',
  'key-and-value': 'Ein Wert nennt die Kennungen seines Schlüssels.',
  'permanent-on-lease':
    'Nur Warenkörbe, gehaltene Plätze, Anwesenheit, Prüfungen, Aufgaben sowie Aufrufe und Sitzungen der API hängen an einem Lease: Verkauftes verfällt nie.',
  'without-lease':
    'Warenkörbe, gehaltene Plätze, Anwesenheit, Prüfungen, Aufgaben sowie Aufrufe und Sitzungen der API hängen immer an einem Lease: Eine ausgefallene Kasse hält nichts für immer.',
  'shift-numbers':
    'Die Nummern der Schichten laufen ab 1 lückenlos und einmalig, außer wo das Protokoll eine Lücke nennt.',
  'movement-numbers':
    'Die Nummern der Geldbewegungen laufen ab 1 lückenlos und einmalig, außer wo das Protokoll eine Lücke nennt.',
  'z-numbers':
    'Die Nummern der Z-Berichte laufen ab 1 lückenlos und einmalig, außer wo das Protokoll eine Lücke nennt.',
}

export const finding: Catalogue['messages']['finding'] = {
  feeWrong: (name, amount, tickets, each) => `${name} beträgt ${amount} für ${tickets} Tickets zu ${each}`,
  discountTooHigh: (name, amount, cost) => `${name} zieht ${amount} von Tickets ab, die ${cost} kosten`,
  taxWrong: (name, amount, due) => `${name} beträgt ${amount}, der Satz ergibt ${due}`,
  notThere: 'fehlt',
  usesWrong: (uses, atMost, orders) =>
    `nennt ${uses} Einlösungen von höchstens ${atMost}; ${orders} Aufträge nutzen ihn`,
  balanceWrong: (balance, issued, paid) => `hat ${balance} von ${issued}; ${paid} wurden damit bezahlt`,
  giftIssuedWrong: (price, issued, order) =>
    `wurde für ${price} verkauft und ist mit ${issued} ausgegeben, durch ${order}`,
  noOrder: 'keinen Auftrag',
  giftUnpaid: issued => `ist mit ${issued} ausgegeben, die niemand bezahlt hat`,
  hashWrong: 'die Prüfsumme passt nicht zum Inhalt',
  zUnsealed: 'versiegelt den vorigen Z-Bericht nicht',
  hashUnrecorded: 'kein Protokolleintrag nennt die Prüfsumme',
  otherHashThanZ: z => `hat eine andere Prüfsumme als Z-Bericht ${z}`,
  noMovement: (number, text) => `es gibt keine Geldbewegung ${number} mit dem Inhalt ${text}`,
  unrecorded: 'kein Protokolleintrag nennt dasselbe',
  shiftNotInLedger: (shift, till) => `${shift} ist in ${till}, deren Zähler das nicht nennt`,
  shiftNotOpen: (shift, till) => `${shift} ist in ${till}, aber nicht offen`,
  namesClosedShift: shift => `nennt ${shift}, die dort nicht offen ist`,
  reportLeaves: rest => `Buchungen und Geldbewegungen ohne den Bericht ergeben ${rest}`,
  noEvent: eventId => `die Veranstaltung ${eventId} fehlt`,
  versionWrong: (named, stored) => `nennt Version ${named}; vorhanden: ${stored}`,
  none: 'keine',
  noArea: areaId => `der Bereich ${areaId} fehlt`,
  planIsDraft: key => `${key} ist ein Entwurf`,
  planMissing: key => `${key} fehlt`,
  noSection: sectionId => `der Block ${sectionId} fehlt`,
  ledgerLeft: 'sein Zähler ist noch da',
  otherLease: (lease, ofBasket) => `Lease ${lease}, der Warenkorb an ${ofBasket}`,
  leaseOver: lease => `Lease ${lease} ist abgelaufen, doch sie sind noch da`,
  notInOutbox: 'fehlt im Postausgang',
  noMail: 'gehört zu keiner E-Mail',
  totalWrong: (total, ofLines) => `die Summe ist ${total}, die Zeilen ergeben ${ofLines}`,
  taxTooHigh: (tax, total) => `${tax} Steuer bei einer Summe von ${total}`,
  returnedTooMuch: (returned, taken) => `${returned} erstattet bei ${taken} Einnahme`,
  takenWrong: (taken, total) => `${taken} eingenommen bei einer Summe von ${total}`,
  takenTooMuch: (taken, due) => `${taken} eingenommen und ${due} fällig`,
  unknownState:
    'hat einen Status, den diese Version nicht kennt: Prüfen Sie mit der Version, die ihn schrieb',
  moneyKept: (status, kept) => `${status}, doch ${kept} wurden behalten`,
  tenderedTooLittle: (tendered, amount) => `${tendered} gegeben für ${amount}`,
  waitsForNoCard: 'ist in Zahlung, wartet aber auf keine Karte',
  mayBeCharged: (status, amount) => `ist ${status}, doch ${amount} könnten belastet werden`,
  intentUsedOften: (intentId, times) => `die Stripe-Zahlung ${intentId} ist ${times}-mal verbucht`,
  refundUnrecorded: (amount, intentId) =>
    `der Auftrag führt diese Erstattung von ${amount} an ${intentId} nicht als gezahlt`,
  otherCurrency: (currency, eventId, ofEvent) =>
    `lautet auf ${currency}, die Veranstaltung ${eventId} auf ${ofEvent}`,
  orderNumberWrong: (number, till) => `„${number}“ ist keine Nummer der Kasse ${till}`,
  invoiceNumberWrong: (number, till) => `„${number}“ ist keine Rechnungsnummer der Kasse ${till}`,
  invoiceEnds: (end, invoice) => `endet ${end} und steht auf Rechnung ${invoice}`,
  noEnd: 'ist reserviert, hat aber weder Frist noch Rechnung',
  receiptWrong: (amount, receipt) => `${amount} hat den Beleg „${receipt}“`,
  dueHasReceipt: (amount, receipt) => `${amount} ist fällig und hat den Beleg „${receipt}“`,
  numberMissing: (series, numbers, last) => `${series}: Nummer ${numbers} fehlt, die letzte ist ${last}`,
  range: (from, to) => `${from} bis ${to}`,
  numberTwice: (series, number) => `${series}: Nummer ${number} doppelt`,
  numbersBeyond: (series, reached, last) =>
    `${series}: Nummern bis ${reached} sind vergeben, die letzte ist ${last}`,
  ownerGivenUp: owner => `der Inhaber ${owner} wurde aufgegeben`,
  ownerMissing: owner => `der Inhaber ${owner} fehlt`,
  ownerLacksPlace: owner => `der Inhaber ${owner} führt diesen Platz nicht`,
  noClaim: key => `${key} fehlt: Jeder kann diesen Platz kaufen`,
  keptTwice: key => `führt ${key} doppelt`,
  isBlock: key => `${key} ist eine Sperre`,
  otherOwner: (key, owner) => `${key} gehört ${owner}`,
  ownerDiffers: (actual, ofOwner) => `nennt „${actual}“, der Inhaber „${ofOwner}“`,
  keptForNobody: sale => `ist für ${sale} belegt: Darauf wartet niemand`,
  otherAddress: username => `${username} hat eine andere Adresse`,
  addressNotKept: 'der Verweis der Adresse fehlt',
  pinSetByNobody: 'wer die PIN gesetzt hat, ist nicht vermerkt',
  tooManyPins: tries => `${tries} falsche PINs wurden geprüft`,
  lockUnrecorded: 'die PIN ist gesperrt, doch der letzte Versuch ist nicht vermerkt',
  oneSided: 'nur einer der beiden nennt den anderen',
  halfErased: 'gelöscht, hat aber noch persönliche Daten',
  noInvoice: 'diese Rechnung gibt es nicht',
  scanTwice: 'ein Scan steht darin doppelt',
  noSuchOrder: 'einen solchen Auftrag gibt es nicht',
  noAreaInEvent: (areaId, eventId) => `der Bereich ${areaId} fehlt in Veranstaltung ${eventId}`,
  beyondCapacity: (area, capacity) => `${area} endet vor Nummer ${capacity}`,
  noSeat: (section, slot) => `${section} hat keinen Sitz ${slot}`,
  noKey: key => `${key} fehlt`,
  placeNotOffered: type => `${type} gilt nicht für diesen Platz`,
  noPrice: (type, priceType) => `${type} hat keinen Preis für ${priceType}`,
  overCapacity: (claims, capacity) => `${claims} Belegungen bei ${capacity} Plätzen`,
  sameSpot: key => `steht an der Stelle von ${key}`,
  keptWithoutMove: 'wird für einen Gast freigehalten, doch kein Umzug läuft',
  accountWrong: (account, actual, due) =>
    `die Buchungszeilen ergeben auf dem Konto „${account}“ ${actual} statt ${due}`,
  postingUnbalanced: (money, due) => `${money} wurden für ${due} gezahlt`,
  runningTotalWrong: (actual, due) => `die laufende Summe ist ${actual} statt ${due}`,
  notedTimes: (shift, times) => `Schicht ${shift} hat sie ${times}-mal vermerkt`,
  orderLeaves: rest => `die Buchungen ohne den Auftrag ergeben ${rest}`,
  orderDiffers: (actual, ofOrder) => `nennt „${actual}“, der Auftrag „${ofOrder}“`,
  noOrderOfBuyer: 'dieser Kunde hat keinen solchen Auftrag für die Veranstaltung',
  numberUnrecorded: number => `kein Protokolleintrag vergab ${number}`,
  foundElsewhere: (number, subject) => `${number} führt zu einem Eintrag über ${subject}`,
  lastNumbersDiffer: (inLedger, inRecord) =>
    `die letzten Nummern des Zählers sind ${inLedger}, die des letzten Eintrags ${inRecord}`,
  stepUnrecorded: (record, action) => `${record} nennt den Schritt „${action}“ nicht`,
  noStep: (action, subject) => `„${action}“ ist kein Schritt von ${subject}`,
  priceWithoutReason: 'ein Preis wurde ohne Grund geändert',
  priceUnrecorded: approver => `kein Eintrag nennt einen Preis, dem ${approver} zustimmte`,
  noMonth: 'der damit abgeschlossene Monat ist wieder offen',
  noSettlement: 'die Abrechnung dazu fehlt',
  gapBefore: 'die Nummer davor fehlt',
  settledTwice: 'enthält eine Veranstaltung einer anderen Abrechnung',
  sumsWrong: 'die Summen gehen nicht auf',
  safeDiffers: 'der Tresor hat einen anderen Betrag bewegt',
  countDiffers: (shown, state, stored) => `${shown} ${state} angezeigt, ${stored} gespeichert`,
  comesAfter: number => `folgt auf Nummer ${number}`,
  recordUnsealed: 'versiegelt den vorigen Eintrag nicht',
  numbersUnsaid: 'nennt die vergebenen Nummern nicht',
  numberComesAfter: (series, number, before) => `${series}: Nummer ${number} folgt auf ${before}`,
  noLedger: till => `Kasse ${till} hat ein Protokoll, aber keinen Zähler`,
  endDiffers: (actual, ofLedger) => `endet bei ${actual}, der Zähler bei ${ofLedger}`,
  otherHashThanRecord: number => `der Zähler hat eine andere Prüfsumme als Eintrag ${number}`,
  saleUnrecorded: 'kein Protokolleintrag nennt den Verkauf',
  saleRecordedOften: records => `${records} Protokolleinträge des Verkaufs`,
  saleDiffers: (soldBy, soldFor, auditedBy, total) =>
    `verkauft von ${soldBy} für ${soldFor}; protokolliert von ${auditedBy} mit ${total}`,
  noSale: subject => `nennt einen Verkauf von ${subject}, den es nicht gibt`,
  unknownKind: 'hat keine bekannte Art',
  digitsWrong: (text, digits) => `„${text}“ ist keine Zahl mit ${digits} Ziffern`,
  otherForm: key => `müsste ${key} heißen`,
  fieldIs: (field, value) => `${field} ist ${value}`,
  onLease: lease => `hängt an Lease ${lease}`,
  onNoLease: 'hängt an keinem Lease',
  countsDiffer: (till, ...each) => `${till}: ${each.join('; ')}`,
}

export const term: Catalogue['messages']['term'] = {
  order: 'Auftrag',
  receipt: 'Beleg',
  invoice: 'Rechnung',
  shift: 'Schicht',
  movement: 'Geldbewegung',
  Z: 'Z-Bericht',
  signature: 'Signatur',
  held: 'gehalten',
  reserved: 'reserviert',
  sold: 'verkauft',
  blocked: 'gesperrt',
}
