import type { paperRefusals } from '../../../paper/refusals'
import type { RefusalTexts } from '../../sentence'
import { says } from './phrases'

export const paperSentences: RefusalTexts<typeof paperRefusals> = {
  NO_PRINTER: () =>
    says(
      'Diese Kasse hat keinen Drucker.',
      'Öffnen Sie die Tickets als PDF, oder lassen Sie die Leitung einen Drucker einrichten.',
    ),
  TICKET_KEY_REVOKED: () =>
    says(
      'Der Ticketschlüssel dieser Kasse wurde widerrufen.',
      'Drucken Sie an einer anderen Kasse. Ein Admin erstellt hier unter Verwaltung → Verkaufsregeln einen neuen.',
    ),
  BLANK_ENTERED: ({ blank, number }) =>
    says(
      `Blankoticket ${blank} ist schon erfasst, als ${number}.`,
      'Nichts wurde doppelt gebucht. Ist der Eintrag falsch, stornieren Sie zuerst seinen Auftrag, solange dessen Geld nicht zurückgezahlt ist.',
    ),
  BLANK_IN_BASKET: ({ till }) => ({
    what: `Dieser Platz liegt bei ${till} im Warenkorb.`,
    next: 'Leeren Sie diesen Warenkorb, und erfassen Sie das Blankoticket noch einmal.',
  }),
  BLANK_UNKNOWN: ({ blank }) =>
    says(
      `Diese Vorstellung hat kein Blankoticket ${blank}.`,
      'Prüfen Sie die Nummer und das Datum auf dem Papier.',
    ),
  NO_MAIL_ADDRESS: () => says('Dieser Auftrag hat keine E-Mail-Adresse.', 'Geben Sie die Adresse ein.'),
  MAIL_PASSWORD_NEEDED: () =>
    says('Das gespeicherte Passwort galt für andere Einstellungen.', 'Geben Sie das Passwort neu ein.'),
}
