import { speaksOfPart } from '../../imports/part-paid'
import type { Catalogue } from '..'
import { counted } from './format'

export type TranslatedQuestionTexts = Catalogue['importsText']['questions']

export const rows = (n: number) => counted(n, 'Zeile', 'Zeilen')

/** The questions in the import preview for a ticket list. */
export const ticketQuestions = {
  unticked: {
    ask: n => `Ohne Eintrag, der eine Zahlung zeigt: ${rows(n)}. Was sind sie?`,
    answers: { unpaid: 'Reserviert, nicht bezahlt', paid: 'Bezahlt' },
  },
  'no-way': {
    ask: n => `Ohne Zahlart: ${rows(n)}. Was sind sie?`,
    answers: { paid: 'Bezahlt', unpaid: 'Reserviert, nicht bezahlt' },
  },
  'part-paid': {
    ask: n => `Weniger bezahlt als der Preis: ${rows(n)}. Was sind sie?`,
    answers: {
      unpaid: 'Reservierungen mit Anzahlung',
      reduced: 'Ermäßigt oder frei: Sie kosten, was bezahlt wurde',
      paid: 'Ganz bezahlt',
    },
  },
  'mark-or-sum': {
    ask: n => `Als bezahlt markiert mit offenem Betrag, oder als unbezahlt ohne einen: ${rows(n)}. Was gilt?`,
    answers: { mark: 'Die Markierung', sum: 'Der offene Betrag' },
  },
  'paid-in-full': {
    ask: n => `Reserviert oder unbezahlt, aber mit dem ganzen Preis als gezahltem Betrag: ${rows(n)}.`,
    answers: { paid: 'Sie sind bezahlt', unpaid: 'Es wurde nichts gezahlt: Sie sind Reservierungen' },
  },
  'same-code': {
    ask: n => `Ohne Platz und mit dem Barcode einer früheren Zeile ihres Auftrags: ${rows(n)}.`,
    answers: {
      once: 'Dasselbe Ticket doppelt: Es kommt einmal',
      each: 'Weitere Tickets: Einlass über den Namen oder nach einem Nachdruck',
    },
  },
  'party-code': {
    ask: n => `Mit anderem Platz, aber dem Strichcode einer früheren Zeile ihres Auftrags: ${rows(n)}.`,
    answers: {
      none: 'Ein Fehler: nicht übernehmen',
      party: 'Die Gruppe hat einen Strichcode für alle ihre Plätze',
    },
  },
  'price-of': {
    ask: n => `Mit mehreren Tickets und einem Preis: ${rows(n)}. Wofür gilt der Preis?`,
    answers: { each: 'Für jedes Ticket', row: 'Für alle Tickets der Zeile' },
  },
  'other-total': {
    ask: n => `Mit einem Betrag, der nicht Preis mal Anzahl ist: ${rows(n)}.`,
    answers: { total: 'Die Tickets teilen sich diesen Betrag' },
  },
  'with-article': {
    ask: n => `Mit einem Artikel oder einer Spende neben den Tickets: ${rows(n)}.`,
    answers: {
      shared:
        'Der Auftrag vermerkt das, und die Tickets teilen sich die ganze Summe. Damit es nicht im Preis steckt, geben Sie ihm eine eigene Zeile',
    },
  },
  'sum-of': {
    ask: n =>
      `Mit mehreren Zeilen und einem Betrag: ${counted(n, 'Auftrag', 'Aufträge')}. Wofür gilt der Betrag?`,
    answers: { row: 'Für jede Zeile', order: 'Für den ganzen Auftrag: Seine Tickets teilen ihn' },
  },
  discounted: {
    ask: n => `Mit Preis und Rabatt: ${rows(n)}. Was hat der Gast bezahlt?`,
    answers: { less: 'Den Preis abzüglich Rabatt', included: 'Den Preis: Der Rabatt ist schon abgezogen' },
  },
  'discount-of': {
    ask: n => `Mit mehreren Karten und einem Rabatt: ${rows(n)}. Wofür gilt er?`,
    answers: { each: 'Für jede Karte', row: 'Für alle Karten der Zeile zusammen' },
  },
  'odd-price': {
    ask: n => `Mit einer Karte zu mehr als dem Zehnfachen des höchsten Preises der Vorstellung: ${rows(n)}.`,
    answers: {
      kept: 'Sie kosten so viel, und eine Erstattung zahlt es zurück. Fehlt ein Komma, berichtigen Sie die Datei',
    },
  },
  postponed: {
    ask: n => `Für eine verschobene Vorstellung, ohne den neuen Termin: ${rows(n)}.`,
    answers: {
      moved:
        'Sie gelten für den neuen Termin. Benachrichtigen Sie neue Gäste: Sie stehen auf der Telefonliste der Vorstellung',
    },
  },
  'no-deposit': {
    ask: n => `Zum Teil bezahlt, aber ohne den Betrag: ${rows(n)}.`,
    answers: {
      whole:
        'Ihr ganzer Preis ist noch zu zahlen. Damit das Gezahlte zählt, ergänzen Sie eine Spalte „Anzahlung“',
    },
  },
  'only-balance': {
    ask: n => `Mit einem offenen Betrag, aber ohne Preis: ${rows(n)}.`,
    answers: {
      price: 'Dieser Betrag gilt als ihr Preis. Wurde ein Teil bezahlt, ergänzen Sie eine Spalte „Summe“',
    },
  },
  'higher-total': {
    ask: n => `Mit einer Summe über dem Preis ihrer einen Karte: ${rows(n)}.`,
    answers: { price: 'Sie kosten den Preis. Der Rest steht hier in keinem Buch' },
  },
  'one-or-all': {
    ask: (n, about) => `Mit mehreren Karten und 1 unter „${about}“: ${rows(n)}. Was bedeutet das?`,
    answers: { one: 'Eine der Karten', all: 'Ja, für alle' },
  },
  'refund-count': {
    ask: n => `Mit einer kleinen ganzen Zahl als Erstattung: ${rows(n)}. Was ist sie?`,
    answers: { count: 'Eine Anzahl Karten', sum: 'Ein Betrag' },
  },
  'fee-in-sum': {
    ask: n => `Mit einer Summe und einer Gebühr, Spende oder Ware: ${rows(n)}. Was kosten die Tickets?`,
    answers: { included: 'Die Summe ohne diese', apart: 'Die ganze Summe' },
  },
  'order-notes': {
    ask: n => `Mit einer Notiz: ${rows(n)}. Gelten ihre Tickets noch?`,
    answers: { kept: 'Sie kommen so herein, und der Auftrag behält die Notiz' },
  },
  unnumbered: {
    ask: n => `Ohne Auftragsnummer, Strichcode und Platz: ${rows(n)}.`,
    answers: {
      known:
        'Hat ihr Käufer solche Tickets, gelten sie als schon vorhanden. Geben Sie einem weiteren Kauf eine Auftragsnummer',
    },
  },
  'for-drafts': {
    ask: n => `Für eine Vorstellung, die ein Entwurf ist: ${rows(n)}.`,
    answers: {
      drafts:
        'Geben Sie unter Veranstaltungen den Verkauf frei, mit Plätzen und Preisen, falls die fehlen: Bis dahin fehlt sie unter Heute und am Einlass',
    },
  },
  scanned: {
    ask: n => `Schon gescannt, für eine Vorstellung, die nicht vorbei ist: ${rows(n)}.`,
    answers: {
      valid:
        'Der Einlass hier fragt nach, bevor er sie noch einmal einlässt, außer ihr Auftrag wurde vor dieser Datei hier geändert',
    },
  },
  'for-several': {
    ask: n => `Mit einem Ticket, das vielleicht für mehrere gilt, und ohne Plätze: ${rows(n)}.`,
    answers: {
      one: 'Jedes Ticket bekommt einen Platz. Tragen Sie die Zahl der Personen als Anzahl in die Datei ein',
    },
  },
  'priced-comp': {
    ask: n => `Freikarten, aber mit einem Preis: ${rows(n)}. Was hat der Gast bezahlt?`,
    answers: { free: 'Nichts', paid: 'Diesen Preis' },
  },
  'unpaid-past': {
    ask: n => `Nicht bezahlt, für eine vergangene Vorstellung: ${rows(n)}. Was sind sie?`,
    answers: {
      'leave-out': 'Nie abgeholt: Sie bleiben draußen und zählen in keiner Summe',
      owed: 'Noch offen: Sie werden Reservierungen und können hier bezahlt werden',
      paid: 'Inzwischen bezahlt',
    },
  },
  'part-refunded': {
    ask: n => `Teilweise erstattet, und die Datei nennt den Betrag nicht: ${rows(n)}.`,
    answers: {
      noted: 'Sie kommen mit allen Tickets. Die Notiz des Auftrags warnt vor einer zweiten Erstattung',
    },
  },
  'refunded-sum': {
    ask: n => `Mit einer Erstattung eines Teils ihrer Summe: ${rows(n)}.`,
    answers: {
      lowered:
        'Alle ihre Tickets kommen herein, und kosten so viel weniger. Wurde eines zurückgegeben, entfernen Sie es zuerst aus der Zeile',
    },
  },
  'one-code': {
    ask: n => `Mit mehreren Tickets und einem Barcode: ${rows(n)}.`,
    answers: {
      first: 'Er öffnet den Auftrag. An der Tür lässt er einen Gast ein und bietet die anderen an',
    },
  },
  'odd-code': {
    ask: n => `Mit Worten anstelle eines Barcodes: ${rows(n)}.`,
    answers: {
      note: 'Sie haben keinen Barcode, und der Auftrag behält die Worte',
      code: 'Das sind Barcodes',
    },
  },
  'short-codes': {
    ask: n => `Mit einem Barcode aus weniger als vier Zeichen: ${rows(n)}.`,
    answers: {
      typed:
        'Die Kasse hält so einen Scan für einen Betrag. Drücken Sie vorher Strg+K, und am Einlass danach Enter',
    },
  },
  status: {
    ask: (n, about) =>
      `Was bedeutet „${about}“, in ${rows(n)}?${speaksOfPart(about) ? ' Was nur angezahlt ist, ist eine Reservierung.' : ''}`,
    answers: {
      paid: 'Bezahlt',
      unpaid: 'Reserviert, nicht bezahlt',
      cancelled: 'Storniert',
      unsold: 'Nicht verkauft: Der Platz bleibt frei',
    },
  },
  'noted-deposit': {
    ask: (_, about) => `Eine Reservierung hat die Notiz „${about}“. Was ist ihre Anzahlung?`,
    answers: {
      rest: 'Der Preis abzüglich des ersten Betrags der Notiz: Der ist noch zu zahlen',
      deposit: 'Der erste Betrag der Notiz',
      note: 'Nichts: Der ganze Preis ist noch offen',
    },
  },
  'later-file': {
    ask: () =>
      'Eine frühere Datei hat Tickets gebracht. Was gilt, wenn einer ihrer Aufträge jetzt andere hat?',
    answers: {
      whole: 'Diese Datei gilt für ihre Vorstellungen: Was ihr davon fehlt, wird storniert',
      all: 'Diese Datei gilt für alle kommenden Vorstellungen: Was ihr von so einem Auftrag fehlt, wird storniert',
      adds: 'Diese Datei fügt nur Tickets hinzu',
    },
  },
  cancelled: {
    ask: n => `Storniert oder erstattet: ${rows(n)}.`,
    answers: {
      'no-seat':
        'Sie belegen keinen Platz, außer ihr Auftrag wurde hier geändert oder der Gast ist schon eingelassen',
    },
  },
  unpaid: {
    ask: n => `Nicht bezahlt: ${rows(n)}.`,
    answers: { reservations: 'Sie werden bis zum Beginn reserviert, mit Anzahlung ohne Frist' },
  },
  'no-tickets': {
    ask: n => `Nur mit einer Spende oder einer Gebühr: ${rows(n)}.`,
    answers: { 'leave-out': 'Sie bleiben draußen' },
  },
  'scanned-ahead': {
    ask: n => `Als gescannt markiert, für eine Vorstellung in mehr als einem Tag: ${rows(n)}.`,
    answers: { valid: 'Die Markierung wird nicht übernommen, und sie kommen hinein' },
  },
  'other-refund': {
    ask: n => `Erstattet einen anderen Betrag, als die Tickets gekostet haben: ${rows(n)}.`,
    answers: {
      shared:
        'Die übrigen Tickets dieses Verkaufs tragen die Differenz. Bleibt keines übrig, wird sie hier nicht gebucht',
    },
  },
  'over-paid': {
    ask: n => `Mehr bezahlt als der Preis: ${rows(n)}.`,
    answers: {
      noted:
        'Die Notiz des Auftrags nennt den Betrag. Der Rest wird hier nicht gebucht: Klären Sie ihn mit der Buchhaltung',
    },
  },
  'no-price': {
    ask: n => `Ohne Preis: ${rows(n)}.`,
    answers: {
      free: 'Neue Reservierungen kosten den Preis des Hauses. Neue bezahlte kosten nichts, und es wird nichts erstattet',
    },
  },
  'sold-no-year': {
    ask: n => `Mit einem Verkaufsdatum ohne Jahr: ${rows(n)}.`,
    answers: { last: 'Es ist jeweils der letzte solche Tag' },
  },
  'no-hour': {
    ask: n => `Für eine vergangene Vorstellung ohne Uhrzeit: ${rows(n)}.`,
    answers: { usual: 'Sie wird um 19:30 angelegt, eine Matinee um 14:30' },
  },
  'sold-ahead': {
    ask: n => `Mit einem Verkaufsdatum in der Zukunft: ${rows(n)}.`,
    answers: { undated: 'Sie zählen, als hätten sie keines' },
  },
  undated: {
    ask: n => `Bezahlt, und ohne Verkaufsdatum: ${rows(n)}.`,
    answers: { 'day-before': 'In Berichten gelten sie als gestern verkauft' },
  },
  history: {
    ask: n => `Für vergangene Vorstellungen, die das Haus nicht hat: ${rows(n)}.`,
    answers: { make: 'Die Vorstellungen für die Berichte anlegen', 'leave-out': 'Weglassen' },
  },
  'new-performances': {
    ask: n => `Für kommende Vorstellungen, die das Haus nicht hat: ${rows(n)}.`,
    answers: { none: 'Nicht übernehmen', make: 'Die Vorstellungen als Entwürfe anlegen' },
  },
  'any-seats': {
    ask: n => `Mit einem Bereich, aber ohne Platznummern: ${rows(n)}.`,
    answers: {
      section:
        'Sie bekommen die ersten freien Plätze des gezeigten Bereichs, in der genannten Reihe, wenn dort Platz ist. Ein Wunsch steht in der Notiz des Auftrags',
    },
  },
  'no-plan': {
    ask: n => `Mit Sitzplatz, für eine Vorstellung ohne Saalplan: ${rows(n)}.`,
    answers: { standing: 'Sie erhalten Stehplätze' },
  },
  final: {
    ask: () => 'Ist das die letzte Liste der Vorverkaufsstelle?',
    answers: {
      no: 'Nein, es kann mehr kommen',
      yes: 'Ja. Sie gilt als eingelesen, sobald alle ihre Plätze hier sind',
    },
  },
  'final-for': {
    ask: () => 'Die Liste hat mehrere kommende Vorstellungen. Für welche ist sie die letzte?',
    answers: { all: 'Für alle', next: 'Nur für die nächste' },
  },
  'each-payment': {
    ask: n => `Wie eine frühere Zeile ihres Auftrags, aber mit einer anderen Zahlung: ${rows(n)}.`,
    answers: {
      payments: 'Es sind weitere Zahlungen für dieselben Tickets',
      tickets: 'Es sind weitere Tickets',
    },
  },
  unsold: {
    ask: n => `Ohne Strichcode, Auftrag und Käufer: ${rows(n)}.`,
    answers: { 'leave-out': 'Sie sind nicht verkauft', sold: 'Sie sind verkauft' },
  },
  seller: { ask: () => 'Wer hat diese Tickets verkauft?', answers: { before: 'Wir, im früheren System' } },
  performance: {
    ask: (n, about) => `Welche Vorstellung ist ${about ? `„${about}“` : 'gemeint'}, in ${rows(n)}?`,
    answers: { none: 'Nicht gewählt: nicht übernehmen', make: 'Eine neue' },
  },
  area: {
    ask: (n, about) => `Welcher Bereich ist „${about}“, in ${rows(n)}?`,
    answers: { any: 'Der, der einen solchen Platz hat' },
  },
  row: {
    ask: (n, about) =>
      `Nicht oder mehrfach im Plan gefunden: ${counted(n, 'Platz', 'Plätze')}${about ? ` in „${about}“` : ''}. Welche Reihe ist es?`,
    answers: { none: 'Nicht gewählt: nicht übernehmen', free: 'Beliebige freie Plätze geben' },
  },
  'no-seat': {
    ask: (n, about) => `Ohne Platz: ${rows(n)}${about ? ` mit „${about}“` : ''}. Wohin gehören sie?`,
    answers: {
      note: 'Es sind keine Tickets: im Auftrag notieren; ein Auftrag ohne Tickets bleibt draußen',
      free: 'Auf beliebige freie Plätze',
    },
  },
} satisfies Partial<TranslatedQuestionTexts>
