import type { peopleRefusals } from '../../../errors/people'
import type { Sentences } from '../../sentence'
import { says } from './phrases'

export const peopleSentences: Sentences<typeof peopleRefusals> = {
  ORDERS_STILL_OPEN: ({ numbers }) =>
    says(
      `Es wurde nichts gelöscht, weil eine Reservierung, Rechnung oder Erstattung noch offen ist: ${numbers.join(', ')}.`,
      'Sobald das bezahlt oder storniert ist, können die Daten gelöscht werden.',
    ),
  TOO_MANY_LINKED: ({ most }) =>
    says(`Höchstens ${most} Kunden können miteinander verknüpft sein.`, 'Lösen Sie zuerst eine Verknüpfung.'),
}
