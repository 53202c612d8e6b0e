import type { Catalogue } from '../..'
import type { Sentence } from '../../sentence'
import { counted, tickets } from '../format'

const say = (what: string, next: string): Sentence => ({ what, next })
const contactUs = 'Bitte wenden Sie sich an die Kasse.'

export const shopText: Catalogue['shopText'] = {
  loading: 'Wird geladen …',
  retrying: 'Diese Seite versucht es automatisch erneut.',
  toProgramme: 'Zum Programm',
  notFound: say(
    'Seite nicht gefunden',
    'Vielleicht ist der Link unvollständig oder die Veranstaltung vorbei.',
  ),
  notLoaded: say(
    'Die Seite konnte nicht geladen werden',
    'Prüfen Sie Ihre Verbindung und laden Sie die Seite neu. Ihr Warenkorb bleibt erhalten.',
  ),
  reload: 'Seite neu laden',
  language: 'Sprache',
  practice: 'Dieser Shop läuft im Testmodus. Es fließt kein echtes Geld.',
  hours: 'Öffnungszeiten der Kasse',
  terms: 'Geschäftsbedingungen',
  privacy: 'Datenschutzerklärung',
  email: 'E-Mail-Adresse',
  apply: 'Einlösen',
  states: {
    'sold-out': say('Ausverkauft', 'Fragen Sie an der Kasse nach Restkarten.'),
    wheelchairOnly: say('Ausverkauft', 'Nur Rollstuhlplätze sind noch frei.'),
    mayReturn: say(
      'Zurzeit ausverkauft',
      'Einige Tickets sind reserviert und werden vielleicht wieder frei.',
    ),
    notYet: moment => say('Bald im Verkauf', `Der Vorverkauf beginnt am ${moment}.`),
    closed: say('Online nicht erhältlich', contactUs),
    cancelled: say('Abgesagt', 'Diese Vorstellung findet nicht statt.'),
  },
  dates: {
    title: 'Termine und Tickets',
    count: n => counted(n, 'Vorstellung', 'Vorstellungen'),
    presentedBy: name => `Veranstalter: ${name}`,
    book: 'Buchen',
    all: n => `Alle ${counted(n, 'Termin', 'Termine')} anzeigen`,
    fewer: 'Weniger Termine anzeigen',
    hasCode: 'Haben Sie einen Zugangscode?',
    code: 'Zugangscode',
    codeApplied: code =>
      say(
        `Sie verwenden den Code ${code}.`,
        'Termine und Preise, die er freischaltet, sind jetzt verfügbar.',
      ),
  },
  waiting: {
    title: 'Sie sind in der Warteschlange',
    position: 'Ihre Position',
    why: 'Gerade buchen sehr viele Menschen. Lassen Sie diese Seite geöffnet. Sobald Sie an der Reihe sind, geht es automatisch weiter.',
    leave: 'Warteschlange verlassen',
  },
  checkout: {
    title: 'Bestellung',
    addMore: 'Weitere Tickets wählen',
    hasCode: 'Haben Sie einen Gutschein oder eine Geschenkkarte?',
    code: 'Code des Gutscheins oder der Geschenkkarte',
    giftCard: 'Geschenkkarte',
    leftToPay: 'Noch zu zahlen',
    details: 'Ihre Angaben',
    name: 'Vor- und Nachname',
    donate: 'Möchten Sie etwas spenden?',
    donation: 'Spende',
    noDonation: 'Nein, danke',
    newsletter: venue =>
      `Ich möchte Neuigkeiten von ${venue} per E-Mail erhalten. Ich kann mich jederzeit abmelden.`,
    accept: 'Ich akzeptiere die Geschäftsbedingungen.',
    mustAccept: 'Bitte akzeptieren Sie die Bedingungen, um fortzufahren.',
    pay: amount => `${amount} bezahlen`,
    payByGift: 'Mit Geschenkkarte bezahlen',
    bookFree: 'Tickets buchen',
    viaStripe: 'Ihre Kartendaten geben Sie auf der sicheren Zahlungsseite von Stripe ein.',
  },
  order: {
    number: number => `Bestellung ${number}`,
    reminder: say(
      'Sie haben eine unbezahlte Bestellung.',
      'Die Tickets bleiben noch einige Minuten reserviert.',
    ),
    view: 'Bestellung ansehen',
    viewLast: 'Letzte Bestellung ansehen',
    confirming: say(
      'Ihre Zahlung wird bestätigt',
      'Das dauert meist nur wenige Sekunden. Bitte zahlen Sie nicht erneut.',
    ),
    unreachable: say(
      'Wir können Ihre Bestellung gerade nicht anzeigen',
      'Falls Sie bezahlt haben, zahlen Sie bitte nicht erneut: Entweder erhalten Sie Ihre Tickets, oder es wird nichts abgebucht. Diese Seite versucht es automatisch erneut.',
    ),
    unpaid: time =>
      say('Ihre Bestellung ist noch nicht bezahlt', `Ihre Tickets bleiben bis ${time} reserviert.`),
    pay: 'Weiter zur Zahlung',
    change: 'Bestellung ändern',
    release: 'Bestellung abbrechen',
    atBoxOffice: say(
      'Diese Bestellung lässt sich hier nicht mehr bezahlen',
      'Es wurde nichts abgebucht. Bitte wenden Sie sich an die Kasse.',
    ),
    notPaid: say(
      'Diese Bestellung wurde nicht abgeschlossen',
      'Es wurde nichts abgebucht, und die Tickets sind nicht mehr reserviert.',
    ),
    paid: isEmailed =>
      say(
        'Hier sind Ihre Tickets',
        `Vielen Dank für Ihre Buchung. ${isEmailed ? 'Sie erhalten die Tickets auch per E-Mail.' : 'Bitte laden Sie die Tickets herunter oder speichern Sie diese Seite, denn wir können keine E-Mail senden.'} Zeigen Sie die Codes am Einlass vor.`,
      ),
    over: say('Danke für Ihren Besuch', 'Wir freuen uns auf ein Wiedersehen.'),
    cancelled: say('Ihre Veranstaltung wurde abgesagt', 'Das tut uns leid. Einzelheiten finden Sie unten.'),
    refunded: say('Diese Tickets wurden zurückgegeben', 'Sie sind nicht mehr gültig.'),
    pdf: 'Tickets herunterladen (PDF)',
    calendar: 'Zum Kalender hinzufügen',
  },
  find: {
    short: 'Meine Tickets',
    title: 'Tickets erneut senden',
    how: 'Geben Sie die E-Mail-Adresse ein, mit der Sie gebucht haben. Wir senden Ihnen Ihre Tickets für kommende Veranstaltungen.',
    send: 'Tickets senden',
    sent: email =>
      say(
        `Falls es Tickets für ${email} gibt, sind sie unterwegs.`,
        'Wenn nichts ankommt, prüfen Sie Ihren Spam-Ordner oder wenden Sie sich an die Kasse.',
      ),
  },
  basket: {
    change: 'Ändern',
    empty: say('Ihr Warenkorb ist leer', 'Wählen Sie eine Veranstaltung, um Tickets zu buchen.'),
    ending: say(
      'Ihre Zeit läuft bald ab.',
      'In weniger als zwei Minuten gehen Ihre Tickets zurück in den Verkauf.',
    ),
    extend: 'Zeit verlängern',
    expired: say(
      'Ihre Tickets sind nicht mehr reserviert.',
      'Die Zeit ist abgelaufen, oder sie wurden aus dem Verkauf genommen. Ihre Angaben bleiben erhalten.',
    ),
    again: 'Tickets erneut wählen',
    title: 'Ihr Warenkorb',
    heldFor: time => `Noch ${time} reserviert`,
    checkOut: 'Zur Kasse',
  },
  problems: {
    offline: say(
      'Die Kasse ist nicht erreichbar.',
      'Prüfen Sie Ihre Verbindung und versuchen Sie es erneut.',
    ),
    unavailable: say(
      'Buchen ist vorübergehend nicht möglich.',
      'Bitte versuchen Sie es in einer Minute erneut.',
    ),
    tooMany: n =>
      say(`Online können Sie bis zu ${tickets(n)} buchen.`, 'Für mehr wenden Sie sich bitte an die Kasse.'),
    tooOften: minutes =>
      say('Zu viele Versuche.', `Bitte versuchen Sie es in ${counted(minutes, 'Minute', 'Minuten')} erneut.`),
    priceChanged: say(
      'Der Preis hat sich geändert.',
      'Es wurde nichts abgebucht. Prüfen Sie die neue Summe, bevor Sie fortfahren.',
    ),
    belowMinimum: amount => say(`Kartenzahlungen unter ${amount} sind nicht möglich.`, contactUs),
    plain: {
      SHOP_CLOSED: say(
        'Der Online-Verkauf ist zurzeit geschlossen.',
        'Versuchen Sie es später erneut oder wenden Sie sich an die Kasse.',
      ),
      SEAT_TAKEN: say('Dieser Platz wurde gerade vergeben.', 'Bitte wählen Sie einen anderen.'),
      NOT_ON_SALE: say('Diese Tickets sind zurzeit nicht online erhältlich.', contactUs),
      NOT_FOUND: say('Das ist nicht mehr verfügbar.', 'Bitte wählen Sie neu.'),
      ONE_CURRENCY: say(
        'Diese Veranstaltung wird in einer anderen Währung verkauft.',
        'Bitte schließen Sie zuerst Ihre Bestellung ab.',
      ),
      HOLD_EXPIRED: say('Ihre Tickets sind nicht mehr reserviert.', 'Bitte wählen Sie neu.'),
      PRICE_NOT_MET: say(
        'Ein Gruppenpreis im Warenkorb gilt für eine andere Anzahl Tickets.',
        'Bitte ändern Sie Ihre Auswahl.',
      ),
      CODE_NOT_ACCEPTED: say(
        'Diesen Code können wir nicht annehmen.',
        'Prüfen Sie ihn und versuchen Sie es erneut.',
      ),
      BAD_REQUEST: say('Einige Ihrer Angaben sind ungültig.', 'Bitte prüfen Sie sie.'),
    },
  },
}
