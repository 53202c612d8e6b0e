import { readableAddress } from '../../../base/readable-address'
import type { customerRefusals } from '../../../customers/refusals'
import type { RefusalTexts } from '../../sentence'
import { says } from './phrases'

export const peopleSentences: RefusalTexts<typeof customerRefusals> = {
  ORDERS_STILL_OPEN: ({ numbers }) =>
    says(
      `Es wurde nichts gelöscht, weil eine Reservierung, Rechnung oder Erstattung noch offen ist: ${numbers.join(', ')}.`,
      'Sobald das bezahlt oder storniert ist, können die Daten gelöscht werden.',
    ),
  MERGE_UNCONFIRMED: ({ login, isKept }) =>
    says(
      `Fragen Sie den Kunden, ob „${readableAddress(login)}“ sein Konto ist.`,
      `Jeder kann sich unter jedem Namen registrieren. ${isKept ? 'Das Passwort des Kontos öffnet danach die Aufträge und Angaben beider Einträge.' : 'Das Passwort gilt danach nicht mehr, doch E-Mails zu beiden Einträgen können an diese Adresse gehen.'}`,
    ),
  ADDRESS_TOO_LONG: ({ most }) =>
    says(
      `Die ganze Anschrift darf höchstens ${most} Zeichen haben.`,
      'Kürzen Sie sie, und speichern Sie erneut.',
    ),
  TOO_MANY_LINKED: ({ most }) =>
    says(`Höchstens ${most} Kunden können miteinander verknüpft sein.`, 'Lösen Sie zuerst eine Verknüpfung.'),
}
