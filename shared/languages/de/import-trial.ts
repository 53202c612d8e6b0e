import { count, counted } from './format'
import { rows, type TranslatedQuestionTexts, ticketQuestions } from './import-ticket-questions'

const shows = (n: number) => counted(n, 'Vorstellung', 'Vorstellungen')

/** The questions in the import preview. */
export const questions: TranslatedQuestionTexts = {
  ...ticketQuestions,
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
  'other-day': {
    ask: n => `Vorstellungen dieser Produktionen an einem Tag, der in der Datei fehlt: ${count(n)}.`,
    answers: { further: 'Das sind weitere Vorstellungen', moved: 'Der Tag hat sich geändert' },
  },
  'as-above': {
    ask: n => `Mit leeren Zellen, wo die Zeile darüber Auftrag oder Vorstellung nennt: ${rows(n)}.`,
    answers: { above: 'Es gilt die Zeile darüber', alone: 'Sie stehen für sich' },
  },
  'no-year': {
    ask: n => `Ohne Jahr: ${counted(n, 'Termin', 'Termine')}.`,
    answers: {
      next: 'Gemeint ist der nächste solche Tag, bei einer Geschenkkarte der nächste nach ihrer Ausstellung',
    },
  },
  'day-or-year': {
    ask: n => `Mit einem Monat und einer Zahl als Ende: ${counted(n, 'Code', 'Codes')}. Was ist die Zahl?`,
    answers: {
      day: 'Der Tag: Feb 28 ist der erste 28. Februar nach der Ausstellung, sonst der nächste',
      year: 'Das Jahr: Feb 28 ist Ende Februar 2028',
    },
  },
  'day-or-sum': {
    ask: n =>
      `Mit einer Einlösung, die ein Tag oder ein Betrag sein kann: ${counted(n, 'Geschenkkarte', 'Geschenkkarten')}. Was ist sie?`,
    answers: { day: 'Der Tag, an dem die Karte aufgebraucht wurde', sum: 'Der eingelöste Betrag' },
  },
  'days-off': {
    ask: n => `Mit einer Notiz, die Wochentage ausnimmt: ${rows(n)}.`,
    answers: { without: 'Es sind Serien ohne diese Tage' },
  },
  'event-notes': {
    ask: n => `Mit einer Notiz: ${rows(n)}. Prüfen Sie Tage, Zeiten und Preise.`,
    answers: { ignore: 'Die Notizen kommen nicht mit. Tragen Sie Wichtiges in seine Spalte ein' },
  },
  paired: {
    ask: n => `Mit so vielen Uhrzeiten wie Tagen: ${rows(n)}. Wie gehören sie zusammen?`,
    answers: {
      pairs: 'Der erste Tag hat die erste Uhrzeit, und so weiter',
      each: 'Jeder Tag hat alle Uhrzeiten',
    },
  },
  'odd-balance': {
    ask: n =>
      `Mit einem Guthaben, das nicht ihr Wert abzüglich der Einlösungen ist: ${counted(n, 'Geschenkkarte', 'Geschenkkarten')}.`,
    answers: { balance: 'Sie kommen mit diesem Guthaben' },
  },
  'sold-out': {
    ask: n => `Als ausverkauft bezeichnet: ${rows(n)}.`,
    answers: { free: 'Ihre Plätze sind hier frei, bis Sie ihre verkauften Karten importieren' },
  },
  'just-past': {
    ask: n => `Ohne Jahr, und gerade erst vorbei: ${counted(n, 'Datum', 'Daten')}.`,
    answers: { past: 'Sie sind vorbei', next: 'Sie sind in fast einem Jahr' },
  },
  'day-number': {
    ask: n => `Mit einer Zahl an seiner Stelle: ${counted(n, 'Datum', 'Daten')}.`,
    answers: { date: 'Sie wird gelesen, wie eine Tabelle Tage zählt' },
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
  'sold-in': {
    ask: n =>
      `Mit einem Preis in einer anderen Währung als der des Hauses: ${counted(n, 'Vorstellung', 'Vorstellungen')}.`,
    answers: { kept: 'Sie werden in dieser Währung verkauft' },
  },
  'over-spent': {
    ask: n => `Geschenkkarten, von denen mehr als ihr Wert eingelöst ist: ${count(n)}.`,
    answers: { empty: 'Sie kommen ohne Guthaben' },
  },
  'over-value': {
    ask: n => `Geschenkkarten mit mehr Guthaben als Wert: ${count(n)}.`,
    answers: { balance: 'Sie kommen mit diesem Guthaben' },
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
  consent: {
    ask: (n, about) =>
      `„${about}“ ist weder Ja noch Nein, bei ${counted(n, 'Einwilligung', 'Einwilligungen')}.`,
    answers: { none: 'Keine Antwort vermerken', yes: 'Sie gelten als Ja', no: 'Sie gelten als Nein' },
  },
  'consent-notes': {
    ask: n =>
      `Mit einem Ja und einer Notiz: ${rows(n)}. Die Kasse kennt nur die üblichen Worte für ein Nein; lesen Sie diese.`,
    answers: {
      kept: 'Diese Notizen ändern keine Antwort. Falls eine das soll, tragen Sie ein Nein in die Datei ein',
    },
  },
  'noted-no': {
    ask: n => `Mit einer Notiz, die vielleicht den Kontakt verbietet: ${counted(n, 'Kunde', 'Kunden')}.`,
    answers: {
      no: 'Sie gilt als Nein: zu dem, was sie nennt, sonst zu allem',
      note: 'Sie ist nur eine Notiz',
    },
  },
  'noted-of-other': {
    ask: (_, about) => `Sagt die Notiz „${about}“, dass der Kunde verstorben ist?`,
    answers: { note: 'Nein, es ist nur eine Notiz', no: 'Ja: nicht mehr ansprechen' },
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
    ask: (n, about) => `Abgelaufen${about ? `, mit der Notiz „${about}“` : ''}: ${count(n)}.`,
    answers: {
      'leave-out': 'Sie sind nichts wert',
      bring: 'Übernehmen, ohne Ablauf',
    },
  },
  unusable: {
    ask: n => `Aufgebraucht, oder nur ein Test: ${count(n)}.`,
    answers: {
      'leave-out':
        'Weggelassen. Was eine frühere Datei gebracht hat, endet auch hier, außer es wurde hier benutzt oder geändert',
    },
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
    ask: n =>
      `Mit Preisen, aber ohne die Plätze, für die sie gelten: ${counted(n, 'Vorstellung', 'Vorstellungen')}.`,
    answers: {
      draft:
        'Sie kommen ohne Preise. Um hier einen Saalplan zu wählen, veröffentlichen Sie zuerst seinen Saal',
    },
  },
  'plan-counts': {
    ask: n => `Mit Saalplan und einer Zahl von Plätzen: ${counted(n, 'Vorstellung', 'Vorstellungen')}.`,
    answers: {
      plan: 'Sie bekommen alle Plätze des Saalplans. Um weniger zu verkaufen, sperren Sie die übrigen',
    },
  },
  'other-parts': {
    ask: n => `Vorstellungen, deren Preise nicht zu den Preiszonen ihres Saalplans passen: ${count(n)}.`,
    answers: {
      draft:
        'Sie kommen ohne Preise. Jede Zone braucht einen Preis: Ändern Sie die Spalten der Datei oder die Zonen des Saals',
    },
  },
  dearer: {
    ask: n => `Mit einem ermäßigten Preis über dem vollen Preis einer Preiszone: ${shows(n)}.`,
    answers: { kept: 'Er gilt in allen Preiszonen. Senken Sie ihn für diese Zone unter Veranstaltungen' },
  },
  'other-name': {
    ask: n => `Das Haus hat ${shows(n)} zur selben Zeit, unter einem Namen, der in der Datei fehlt.`,
    answers: { moved: 'Der Name hat sich geändert', further: 'Es sind weitere Vorstellungen' },
  },
  'zero-limit': {
    ask: n =>
      `Mit 0 als Höchstzahl: ${counted(n, 'Gutschein', 'Gutscheine')}. Wie oft darf jeder eingelöst werden?`,
    answers: { any: 'Beliebig oft', none: 'Gar nicht' },
  },
  drafts: {
    ask: n => `Entwürfe, oder ohne Preis oder Plätze: ${shows(n)}.`,
    answers: {
      draft:
        'Sie sind Entwürfe, außer sie bleiben wie oben gesagt im Verkauf; ergänzen Sie sie unter Veranstaltungen',
    },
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
    ask: () => 'Liegen diese Zeiten vor oder nach Mittag?',
    answers: { pm: 'Nachmittags oder abends', am: 'Morgens oder vormittags' },
  },
  'other-time': {
    ask: n => `Das Haus hat ${shows(n)} am selben Tag, zu einer Zeit, die der Datei fehlt.`,
    answers: { moved: 'Die Zeit hat sich geändert', further: 'Es sind weitere Vorstellungen' },
  },
  hall: {
    ask: (n, about) => `Welcher Plan gilt für ${shows(n)}${about ? ` in „${about}“` : ''}?`,
    answers: { none: 'Kein Plan' },
  },
}
