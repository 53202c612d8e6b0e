import type { Catalogue } from '..'
import { count, counted } from './format'

type Words = Catalogue['importsText']

export const rows = (n: number) => counted(n, 'Zeile', 'Zeilen')
const shows = (n: number) => counted(n, 'Vorstellung', 'Vorstellungen')

export const questions: Words['questions'] = {
  'date-order': {
    ask: () => 'Diese Daten können zwei Tage meinen. Was steht vorn?',
    answers: {
      'day-first': 'Der Tag: 04/05 ist der 4. Mai',
      'month-first': 'Der Monat: 04/05 ist der 5. April',
    },
  },
  sums: {
    ask: () => 'Eine Summe der Datei weicht von ihren Zeilen ab. Vielleicht fehlen Zeilen.',
    answers: { rows: 'Die Zeilen gelten' },
  },
  sheets: {
    ask: () =>
      'Es wird immer ein Blatt gelesen. Importieren Sie die Datei für jedes dieser Blätter noch einmal:',
    answers: { ignore: 'Nicht gelesen' },
  },
  'unread-columns': {
    ask: n => `${counted(n, 'Spalte', 'Spalten')} ohne Feld:`,
    answers: { ignore: 'Nicht gelesen' },
  },
  'telling-columns': {
    ask: () =>
      'Diese Spalten können ändern, was eine Zeile bedeutet. Wählen Sie dann links ihr Feld, oder berichtigen Sie die Datei.',
    answers: { none: 'Nicht gelesen: Die Zeilen kommen ohne sie' },
  },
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
  'paid-in-full': {
    ask: n => `Reserviert oder unbezahlt, aber mit dem ganzen Preis als gezahltem Betrag: ${rows(n)}.`,
    answers: { paid: 'Sie sind bezahlt', unpaid: 'Es wurde nichts gezahlt: Sie sind Reservierungen' },
  },
  'other-day': {
    ask: n => `Vorstellungen dieser Produktionen an einem Tag, der in der Datei fehlt: ${count(n)}.`,
    answers: { further: 'Das sind weitere Vorstellungen', moved: 'Der Tag hat sich geändert' },
  },
  'same-code': {
    ask: n => `Ohne Platz und mit dem Barcode einer früheren Zeile ihres Auftrags: ${rows(n)}.`,
    answers: {
      once: 'Dasselbe Ticket doppelt: Es kommt einmal',
      each: 'Weitere Tickets: Einlass über den Namen oder nach einem Nachdruck',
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
  'fee-in-sum': {
    ask: n => `Mit einer Summe und einer Gebühr oder Spende: ${rows(n)}. Was kosten die Tickets?`,
    answers: { included: 'Die Summe ohne Gebühren und Spenden', apart: 'Die ganze Summe' },
  },
  'as-above': {
    ask: n => `Mit leeren Zellen, wo die Zeile darüber Auftrag oder Vorstellung nennt: ${rows(n)}.`,
    answers: { above: 'Es gilt die Zeile darüber', alone: 'Sie stehen für sich' },
  },
  'no-year': {
    ask: n => `Ohne Jahr: ${counted(n, 'Termin', 'Termine')}.`,
    answers: { next: 'Gemeint ist der nächste solche Tag' },
  },
  'date-of-no': {
    ask: n => `Kunden mit einem Nein und einem Datum der Einwilligung: ${count(n)}. Wofür steht das Datum?`,
    answers: { 'of-yes': 'Für ein früheres Ja: Das Nein gilt ab heute', 'of-no': 'Für das Nein' },
  },
  'no-day': {
    ask: n => `Daten, die nur einen Monat oder ein Jahr nennen: ${count(n)}.`,
    answers: { undated: 'Diese Einwilligungen kommen ohne Datum' },
  },
  'past-weekday': {
    ask: n => `Daten ohne Jahr, deren Wochentag nur zu einem vergangenen Tag passt: ${count(n)}.`,
    answers: { next: 'Sie kommen noch; der Wochentag ist falsch', past: 'Sie sind vorbei' },
  },
  'no-limit': {
    ask: n => `Das sind Rabatte, keine Guthaben. Wie oft gilt jeder? Codes: ${count(n)}.`,
    answers: { any: 'Beliebig oft', once: 'Einmal' },
  },
  'code-notes': {
    ask: n => `Codes mit einer Notiz: ${count(n)}. Gelten sie noch?`,
    answers: { ignore: 'Die Notizen werden nicht übernommen. Entfernen Sie erledigte Codes aus der Datei' },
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
        'Geben Sie ihr unter Veranstaltungen Plätze und Preise, und geben Sie den Verkauf frei: Bis dahin fehlt sie unter Heute und am Einlass',
    },
  },
  'not-listed': {
    ask: n =>
      `Vorstellungen, die hier im Verkauf sind, aber unter den Terminen ihrer Produktion in der Datei fehlen: ${count(n)}.`,
    answers: { stay: 'Sie bleiben im Verkauf' },
  },
  'other-currency': {
    ask: n =>
      `In einer anderen Währung als der des Hauses: ${counted(n, 'Geschenkkarte', 'Geschenkkarten')}.`,
    answers: { kept: 'Sie bezahlen nur, was in dieser Währung verkauft wird' },
  },
  'over-spent': {
    ask: n => `Geschenkkarten, von denen mehr als ihr Wert eingelöst ist: ${count(n)}.`,
    answers: { empty: 'Sie kommen ohne Guthaben' },
  },
  'over-value': {
    ask: n => `Geschenkkarten mit mehr Guthaben als Wert: ${count(n)}.`,
    answers: { balance: 'Sie kommen mit diesem Guthaben' },
  },
  scanned: {
    ask: n => `Schon gescannt, für eine Vorstellung, die nicht vorbei ist: ${rows(n)}.`,
    answers: { valid: 'Der Einlass hier fragt nach, bevor er sie noch einmal einlässt' },
  },
  'for-several': {
    ask: n => `Mit einem Ticket, das vielleicht für mehrere gilt, und ohne Plätze: ${rows(n)}.`,
    answers: {
      one: 'Jedes Ticket bekommt einen Platz. Tragen Sie die Zahl der Personen als Anzahl in die Datei ein',
    },
  },
  struck: {
    ask: n => `Ganz oder teilweise durchgestrichen: ${rows(n)}.`,
    answers: { cancelled: 'Sie gelten nicht mehr', valid: 'Sie gelten' },
  },
  'no-balance': {
    ask: n =>
      `Mit Wert, aber leerem Guthaben: ${counted(n, 'Geschenkkarte', 'Geschenkkarten')}. Was ist noch darauf?`,
    answers: { none: 'Nicht gewählt: Sie werden nicht übernommen', full: 'Der ganze Wert', empty: 'Nichts' },
  },
  range: {
    ask: n => `Mit einem Code, der wie mehrere oder wie eine Bemerkung aussieht: ${rows(n)}. Was ist er?`,
    answers: { none: 'Kein einzelner Code: nicht zu übernehmen', one: 'Ein Code, der so gedruckt ist' },
  },
  'used-balance': {
    ask: n =>
      `Geschenkkarten, die als eingelöst markiert sind, aber ein Guthaben haben: ${count(n)}. Was ist noch darauf?`,
    answers: {
      balance: 'Dieses Guthaben',
      rest: 'Das abzüglich des Eingelösten; nichts, wenn kein Betrag dasteht',
    },
  },
  ledger: {
    ask: n => `Mit dem Code einer anderen Zeile, aber anderen Zellen: ${rows(n)}. Welche Zeile hat den Rest?`,
    answers: { none: 'Keine: Sie können nicht hereinkommen', first: 'Die erste', last: 'Die letzte' },
  },
  'named-limit': {
    ask: n =>
      `Gutscheine, deren Name oder Notiz sie vielleicht einschränkt oder einen Betrag je Ticket nennt: ${count(n)}.`,
    answers: {
      limit: 'Das gilt: Sie können nicht hereinkommen',
      name: 'Sie gelten für alles, und ein Betrag geht vom Auftrag ab',
    },
  },
  'how-used': {
    ask: (n, about) =>
      `Bei ${counted(n, 'Geschenkkarte', 'Geschenkkarten')} steht „${about}“. Was ist dort übrig?`,
    answers: {
      none: 'Ein anderer Betrag: Tragen Sie ihn in die Datei ein',
      full: 'Der ganze Wert',
      empty: 'Nichts',
    },
  },
  'priced-comp': {
    ask: n => `Freikarten, aber mit einem Preis: ${rows(n)}. Was hat der Gast bezahlt?`,
    answers: { free: 'Nichts', paid: 'Diesen Preis' },
  },
  consent: {
    ask: (n, about) =>
      `„${about}“ ist weder Ja noch Nein, bei ${counted(n, 'Einwilligung', 'Einwilligungen')}.`,
    answers: { none: 'Keine Antwort vermerken', yes: 'Sie gelten als Ja', no: 'Sie gelten als Nein' },
  },
  'consent-notes': {
    ask: n =>
      `Mit einem Ja und einer Notiz: ${counted(n, 'Kunde', 'Kunden')}. Die Kasse kennt nur die üblichen Worte für ein Nein; lesen Sie diese.`,
    answers: { kept: 'Ja und Notiz bleiben. Um eines zu ändern, tragen Sie ein Nein in die Datei ein' },
  },
  'noted-no': {
    ask: n => `Mit einer Notiz, die vielleicht den Kontakt verbietet: ${counted(n, 'Kunde', 'Kunden')}.`,
    answers: {
      no: 'Sie gilt als Nein: zu dem, was sie nennt, sonst zu allem',
      note: 'Sie ist nur eine Notiz',
    },
  },
  'noted-of-other': {
    ask: (_, about) => `Meint die Notiz „${about}“ den Kunden selbst?`,
    answers: { note: 'Nein, jemand anderen', no: 'Ja: nicht mehr ansprechen' },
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
  'short-cards': {
    ask: n =>
      `Mit einem Code aus weniger als vier Ziffern: ${counted(n, 'Geschenkkarte', 'Geschenkkarten')}.`,
    answers: {
      key: 'Die Kasse hält so einen Scan für Bargeld. Wählen Sie vor dem Scan die Zahlungsart „Geschenkkarte“',
    },
  },
  run: {
    ask: n => `Über mehrere Tage: ${rows(n)}. Was ist gemeint?`,
    answers: {
      one: 'Eine Veranstaltung über mehrere Tage',
      each: 'Eine Serie mit einer Vorstellung an jedem Tag',
    },
  },
  twice: {
    ask: n => `Mehrmals in der Datei: ${count(n)}.`,
    answers: { once: 'Sie werden einmal übernommen' },
  },
  'shared-address': {
    ask: n => `Mit der E-Mail-Adresse einer früheren Zeile: ${count(n)}.`,
    answers: { first: 'Die erste behält sie; bei den anderen steht sie in den Notizen' },
  },
  'odd-details': {
    ask: n =>
      `Mit weiterer oder unbrauchbarer Adresse, Nummer oder Sprache, oder mit langer Quelle: ${count(n)}.`,
    answers: { notes: 'Sie kommt in die Notizen' },
  },
  subscribed: {
    ask: n =>
      `Das sieht nach einem Verteiler mit ${counted(n, 'Adresse', 'Adressen')} aus. Haben alle Neuigkeiten per E-Mail zugestimmt?`,
    answers: { yes: 'Ja', unknown: 'Keine Antwort eintragen' },
  },
  'cut-digits': {
    ask: n =>
      `Nur Nullen nach der 15. Ziffer: ${counted(n, 'Code', 'Codes')}. Hat eine Tabelle sie dorthin gesetzt?`,
    answers: { spoiled: 'Ja: Sie können nicht hereinkommen', printed: 'Nein, sie sind so gedruckt' },
  },
  'lost-zeros': {
    ask: n =>
      `Kürzer als der längste, und ohne führende Null: ${counted(n, 'Code', 'Codes')}. Hat eine Tabelle führende Nullen entfernt?`,
    answers: { keep: 'Nein, sie sind so gedruckt', pad: 'Ja, die Nullen ergänzen' },
  },
  ended: {
    ask: n => `Abgelaufen: ${count(n)}.`,
    answers: {
      'leave-out': 'Sie sind nichts wert',
      bring: 'Übernehmen, ohne Ablauf',
    },
  },
  unusable: {
    ask: n => `Aufgebraucht, oder nur ein Test: ${count(n)}.`,
    answers: { 'leave-out': 'Weggelassen. Was eine frühere Datei gebracht hat, endet auch hier' },
  },
  'plain-discount': {
    ask: () => 'Diese Rabatte sind bloße Zahlen. Was bedeuten sie?',
    answers: { amount: 'Einen Betrag', percent: 'Prozent' },
  },
  fraction: {
    ask: () => 'Diese Prozentsätze liegen unter 1. Was bedeuten sie?',
    answers: { share: '0,15 sind 15 %', percent: '0,15 sind 0,15 %' },
  },
  past: {
    ask: n => `Schon vorbei: ${shows(n)}.`,
    answers: { bring: 'Für die Berichte übernehmen', 'leave-out': 'Weglassen' },
  },
  'on-sale': {
    ask: n => `Mit Plätzen und Preis: ${shows(n)}. In den Verkauf geben?`,
    answers: { yes: 'Ja, sofort, außer eine bleibt, wie sie ist', draft: 'Nein, als Entwürfe' },
  },
  'price-words': {
    ask: n => `Vorstellungen, deren Preis mehr als ein Betrag ist: ${count(n)}.`,
    answers: { draft: 'Sie kommen ohne Preise; tragen Sie diese unter Veranstaltungen ein' },
  },
  'parts-without-plan': {
    ask: n => `Mit Preisen für Bereiche, aber ohne Saalplan: ${counted(n, 'Vorstellung', 'Vorstellungen')}.`,
    answers: {
      draft:
        'Sie kommen ohne Preise. Um hier einen Saalplan zu wählen, veröffentlichen Sie zuerst seinen Saal',
    },
  },
  'other-parts': {
    ask: n => `Vorstellungen, deren Preise nicht zu den Preiszonen ihres Saalplans passen: ${count(n)}.`,
    answers: {
      draft:
        'Sie kommen ohne Preise. Jede Zone braucht einen Preis: Ändern Sie die Spalten der Datei oder die Zonen des Saals',
    },
  },
  drafts: {
    ask: n => `Entwürfe, oder ohne Preis oder Plätze: ${shows(n)}.`,
    answers: { draft: 'Sie sind Entwürfe; ergänzen Sie sie unter Veranstaltungen' },
  },
  status: {
    ask: (n, about) => `Was bedeutet „${about}“, in ${rows(n)}?`,
    answers: {
      paid: 'Bezahlt',
      unpaid: 'Reserviert, nicht bezahlt',
      cancelled: 'Storniert',
      unsold: 'Nicht verkauft: Der Platz bleibt frei',
    },
  },
  'noted-deposit': {
    ask: (_, about) => `Eine Reservierung hat die Notiz „${about}“. Wurde dieser Betrag gezahlt?`,
    answers: { deposit: 'Ja: Er ist ihre Anzahlung', note: 'Nein: Der ganze Preis ist noch offen' },
  },
  'code-status': {
    ask: (n, about) => `Was bedeutet „${about}“, in ${rows(n)}?`,
    answers: { valid: 'Sie sind gültig', cancelled: 'Sie sind gesperrt' },
  },
  'customer-status': {
    ask: (n, about) => `Was bedeutet „${about}“? Betroffen: ${rows(n)}.`,
    answers: { no: 'Nicht kontaktieren', nothing: 'Nichts: Die Einwilligungen bleiben wie in der Datei' },
  },
  'event-status': {
    ask: (n, about) => `Was bedeutet „${about}“? Betroffen: ${rows(n)}.`,
    answers: {
      draft: 'Noch nicht im Verkauf: Sie werden Entwürfe',
      cancelled: 'Sie sind abgesagt',
      nothing: 'Nichts: Sie dürfen in den Verkauf',
    },
  },
  'phone-zeros': {
    ask: n => `Telefonnummern ohne führende Null: ${count(n)}. Hat eine Tabellenkalkulation sie entfernt?`,
    answers: { keep: 'Nein, so lassen', pad: 'Ja, die Null wieder voranstellen' },
  },
  withdrawn: {
    ask: n => `Abgesagt oder gesperrt: ${count(n)}.`,
    answers: {
      withdraw:
        'Sie gelten hier nicht. Was eine frühere Datei gebracht hat, wird zurückgezogen, wenn es hier nicht benutzt oder geändert wurde',
    },
  },
  'other-times': {
    ask: (_, about) => `Was ist die Zeit für die Wochentage in „${about}“?`,
    answers: {
      besides: 'Eine weitere Vorstellung an diesen Tagen',
      instead: 'Die einzige Zeit an diesen Tagen',
    },
  },
  'early-time': {
    ask: () => 'Sind diese Zeiten abends oder früh am Morgen?',
    answers: { pm: 'Nachmittags oder abends: 7.30 ist 19:30', am: 'Morgens: 7.30 ist 07:30' },
  },
  'other-time': {
    ask: n => `Das Haus hat ${shows(n)} am selben Tag, zu einer Zeit, die der Datei fehlt.`,
    answers: { moved: 'Die Zeit hat sich geändert', further: 'Es sind weitere Vorstellungen' },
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
  'no-price': {
    ask: n => `Ohne Preis: ${rows(n)}.`,
    answers: { free: 'Sie kosten nichts, und es wird nichts erstattet' },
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
    answers: { section: 'Sie bekommen die ersten freien Plätze dieses Bereichs, gleich in welcher Reihe' },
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
  hall: {
    ask: (n, about) => `Welcher Plan gilt für ${shows(n)}${about ? ` in „${about}“` : ''}?`,
    answers: { none: 'Kein Plan' },
  },
}
