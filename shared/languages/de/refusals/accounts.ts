import type { accountRefusals } from '../../../accounts/refusals'
import type { RefusalTexts } from '../../sentence'
import { counted } from '../format'

export const accountSentences: RefusalTexts<typeof accountRefusals> = {
  MAIL_CODE_WRONG: () => ({
    what: 'Das ist nicht der Code, den wir gesendet haben.',
    next: 'Prüfen Sie die neueste E-Mail, und versuchen Sie es erneut.',
  }),
  MAIL_CODE_OVER: () => ({
    what: 'Dieser Code ist verbraucht, abgelaufen oder wurde zu oft versucht.',
    next: 'Fordern Sie einen neuen an.',
  }),
  MAIL_CODE_PAUSED: ({ retryAfterMs }) => ({
    what: 'Wir können noch keinen weiteren Code senden.',
    next: `Nehmen Sie den letzten, oder versuchen Sie es in ${counted(Math.ceil(retryAfterMs / 60_000), 'Minute', 'Minuten')} erneut.`,
  }),
  NO_MAIL_CODES: () => ({
    what: 'Dieses Haus sendet keine Codes per E-Mail.',
    next: 'Bitte fragen Sie an der Kasse.',
  }),
  EMAIL_UNCONFIRMED: () => ({
    what: 'Die E-Mail-Adresse muss zuerst bestätigt werden.',
    next: 'Geben Sie den Code aus der E-Mail ein, oder fragen Sie an der Kasse.',
  }),
}
