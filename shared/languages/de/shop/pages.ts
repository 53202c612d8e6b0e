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
  basket: {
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
