import type { Catalogue } from '..'
import { count, tickets } from './format'

const guests = (n: number) => `${count(n)} ${n === 1 ? 'Gast' : 'Gäste'}`

export const guestMailText: Catalogue['guestMailText'] = {
  collectCode: 'Mit diesem Code holen Sie Ihre Tickets ab:',
  ofOrder: (number, says) => `Auftrag ${number}: ${says}`,
  nothingPaid: number =>
    `Auftrag ${number}: Sie haben für diese Tickets nichts bezahlt und müssen nichts bezahlen.`,
  depositStays: (number, amount) =>
    `Auftrag ${number}: Für diese Tickets müssen Sie nichts bezahlen. Ihre Anzahlung von ${amount} gilt für die übrigen.`,
  unsettled: number =>
    `Auftrag ${number}: Was Sie für diese Tickets bezahlt haben, erhalten Sie zurück. Bitte fragen Sie an der Kasse nach.`,
  ways: {
    cash: amount => `${amount} wurden bar ausgezahlt.`,
    card: amount => `${amount} gehen auf Ihre Karte zurück. Ihre Bank braucht dafür vielleicht einige Tage.`,
    transfer: amount => `${amount} gehen auf Ihr Konto zurück. Das kann einige Tage dauern.`,
    gift: amount => `${amount} wurden Ihrer Geschenkkarte gutgeschrieben.`,
  },
  willGoToCard: amount =>
    `${amount} erstatten wir auf die Karte, mit der Sie bezahlt haben. Sie müssen dafür weder zur Kasse kommen noch sich melden.`,
  bringCard: 'Für eine Erstattung auf Ihre Interac-Karte bringen Sie diese bitte zur Kasse mit.',
  refundFailed: 'Die Erstattung auf Ihre Karte ist leider fehlgeschlagen.',
  byOwnMethod: (amount, method) => `${amount} wurden per ${method} erstattet.`,
  newGift: amount =>
    `${amount} wurden einer neuen Geschenkkarte gutgeschrieben. Falls Sie sie noch nicht haben, erhalten Sie sie mit Ihrer Auftragsnummer an der Kasse.`,
  refundedTickets: 'Diese Tickets wurden zurückgegeben:',
  reservationMoved: number => `Die Reservierung ${number} lautet jetzt auf den neuen Termin.`,
  toPay: (number, amount) => `Für die Reservierung ${number} sind noch ${amount} zu zahlen.`,
  runsOut: when => `Die Reservierung verfällt am ${when}, wenn Sie die Tickets bis dahin nicht abholen.`,
  renewalRunsOut: when => `Ihre Plätze bleiben bis ${when} reserviert. Bitte bezahlen Sie bis dahin.`,
  offerRunsOut: when =>
    `Die Reservierung verfällt am ${when}, wenn Sie bis dahin weder bezahlen noch zusagen.`,
  askAgency: agency =>
    `Wenn Sie nicht kommen können, sagen Sie es der Kasse. ${agency}, wo Sie die Tickets gekauft haben, erstattet sie dann.`,
  byAgency: (amount, agency) => `${amount} erstattet Ihnen ${agency}, wo Sie die Tickets gekauft haben.`,
  donated: amount => `Danke, dass Sie dem Haus ${amount} gespendet haben.`,
  thanksForDonation: amount => `Herzlichen Dank für Ihre Spende von ${amount}.`,
  wasDonation: 'Das ist Ihre Spende.',
  donationBack: amount => `Darin ist Ihre Spende von ${amount} enthalten.`,
  exchanged: 'Ihre Tickets wurden auf einen anderen Termin umgetauscht.',
  otherDate: amount => `${amount} wurden für Ihren anderen Termin gutgeschrieben.`,
  returned: kept =>
    `Die erstatteten Tickets gelten nicht mehr.${kept > 0 ? ` In diesem Auftrag haben Sie noch ${tickets(kept)}.` : ''}`,
  othersStay: (number, n) => `Der Auftrag ${number} behält ${tickets(n)} für das, was nicht ausfällt.`,
  seasonStays: name => `Ihr Abo ${name} gilt für die übrigen Termine weiter.`,
  invoiceCancelled: number => `Die Rechnung ${number} ist storniert. Bitte bezahlen Sie sie nicht.`,
  invoiceCorrected: (number, amount, day) =>
    `Für die Rechnung ${number} sind jetzt bis zum ${day} ${amount} zu zahlen. Die berichtigte Rechnung hängt an.`,
  staysValid: number => `Der Auftrag ${number} gilt auch für den neuen Termin.`,
  mayHaveBack: amount => `Wenn Sie nicht kommen können, erhalten Sie ${amount} zurück.`,
  cannotCome: 'Wenn Sie nicht kommen können, sagen Sie bitte der Kasse Bescheid.',
  oldTicketsValid:
    'Ihre bisherigen Tickets gelten am Einlass weiter. Falls wir sie ersetzen, schreiben wir Ihnen. Das sind jetzt Ihre Plätze:',
  oldTicketsReplaced:
    'Die Kasse hat neue Tickets ausgestellt; die ersetzten gelten nicht mehr. Das sind jetzt Ihre Plätze:',
  choose: choices =>
    `Bitte nennen Sie der Kasse Ihre Auftragsnummer und sagen Sie, was Sie möchten: ${choices}.`,
  chooseBeforeDoors: choices =>
    `Sagen Sie der Kasse dann bitte vor dem Einlass, was Sie möchten: ${choices}.`,
  choices: {
    withDate:
      'Ihr Geld auf demselben Weg zurück, eine Geschenkkarte oder, solange Plätze frei sind, einen anderen Termin ohne Aufpreis',
    withoutDate: 'Ihr Geld auf demselben Weg zurück oder eine Geschenkkarte',
  },
  askBoxOffice: 'Bitte nennen Sie der Kasse dafür Ihre Auftragsnummer.',
  askShop:
    'Das Geld kommt von dem Webshop, in dem Sie bezahlt haben. Bleibt es aus, fragen Sie bitte dort nach.',
  askShopBeforeDoors: 'Wenden Sie sich dann bitte vor dem Einlass an den Webshop, in dem Sie bezahlt haben.',
  seeAccount: 'Zu Ihrem Konto',
  seeEvent: 'Zur Vorstellung',
  whyCircular: 'Sie erhalten diese E-Mail, weil Sie Tickets für diese Vorstellung bestellt haben.',
  why: {
    subscriptions: 'Sie erhalten diese E-Mail, weil Sie um Nachricht zu dieser Vorstellung gebeten haben.',
    staff:
      'Sie erhalten diese E-Mail, weil Sie an der Kasse unter Mitteilungen Ihre Adresse eingetragen haben.',
    sales: 'Sie erhalten diese E-Mail, weil die Kasse Sie als Veranstalter dieser Vorstellungen führt.',
  },
  stop: {
    ask: 'Diese E-Mails abbestellen?',
    button: 'Abbestellen',
    done: 'Die E-Mails sind abbestellt',
    ends: {
      subscriptions:
        'Sie erhalten keine Nachrichten mehr zu den Vorstellungen, denen Sie folgen. Wenn sich an Ihren Tickets etwas ändert, schreiben wir weiterhin.',
      staff: 'Sie erhalten die Mitteilungen der Kasse nur noch am Bildschirm.',
      sales: 'Sie erhalten keine Verkaufszahlen mehr per E-Mail. Die Kasse kann sie wieder einschalten.',
    },
    wrong: 'Dieser Link gilt nicht',
    wrongNext: 'Kopieren Sie den ganzen Link aus der E-Mail, oder bestellen Sie die E-Mails an der Kasse ab.',
    later: 'Das hat nicht geklappt. Bitte versuchen Sie es in einigen Minuten noch einmal.',
  },
}

export const circularText: Catalogue['circularText'] = {
  title: 'Den Gästen schreiben',
  back: 'Zurück zur Vorstellung',
  subject: 'Betreff',
  text: 'Nachricht',
  hint: 'Nur, was Gäste zu dieser Vorstellung wissen müssen. Werbung braucht ihre Einwilligung.',
  missing: { subject: 'Geben Sie einen Betreff ein.', text: 'Geben Sie eine Nachricht ein.' },
  tooLong: by => `Kürzen Sie um ${count(by)} Zeichen.`,
  send: n => `An ${guests(n)} senden`,
  ask: n => `Jetzt an ${guests(n)} senden?`,
  answers: { yes: 'Senden', no: 'Weiterschreiben' },
  sent: 'Die Nachricht ist auf dem Weg in den Postausgang.',
  toOutbox: 'Postausgang öffnen',
  nobody: 'Kein Gast dieser Vorstellung hat eine E-Mail-Adresse.',
  preview: 'Vorschau',
  previewHint: 'Jeder Gast liest auch seinen Namen und seine Plätze und erhält einen Kalendereintrag.',
  unreached: n => `Per E-Mail nicht erreichbar: ${count(n)} ${n === 1 ? 'Auftrag' : 'Aufträge'}`,
  noPhone: 'kein Telefon',
  nameless: n => `Ohne Namen und Telefonnummer: ${count(n)}`,
  earlier: 'Bisher geschrieben',
}
