import { readableAddress } from '../../../base/readable-address'
import type { accessRefusals } from '../../../users/refusals'
import type { RefusalTexts } from '../../sentence'
import { commonText } from '../common'
import { counted } from '../format'
import { says } from './phrases'

const setOwnPin = 'Melden Sie sich mit Passwort an, und wählen Sie unter Ihrem Namen „Ihre PIN“.'

export const accessSentences: RefusalTexts<typeof accessRefusals> = {
  NOT_SIGNED_IN: () =>
    says('Sie sind nicht mehr angemeldet.', 'Melden Sie sich an, und versuchen Sie es erneut.'),
  SIGN_IN_FAILED: () =>
    says('Benutzername oder Passwort ist falsch.', 'Prüfen Sie die Schreibweise und die Feststelltaste.'),
  SIGN_IN_PAUSED: ({ retryAfterMs }) =>
    says(
      'Zu viele falsche Passwörter für diesen Benutzer.',
      `Versuchen Sie es in ${counted(Math.max(1, Math.ceil(retryAfterMs / 1_000)), 'Sekunde', 'Sekunden')} erneut.`,
    ),
  ACCOUNT_DISABLED: () => says('Dieses Konto ist gesperrt.', 'Bitten Sie einen Admin, es zu entsperren.'),
  ACCOUNT_MERGED: () =>
    says(
      'Dieses Konto wurde mit einem anderen zusammengeführt.',
      'Melden Sie sich mit dem anderen an, oder fragen Sie an der Kasse.',
    ),
  PASSWORD_WRONG: () =>
    says(
      'Das ist nicht Ihr aktuelles Passwort.',
      'Prüfen Sie die Feststelltaste, und geben Sie es erneut ein.',
    ),
  OWN_ACCOUNT: () =>
    says(
      'Das ist Ihr eigenes Konto.',
      'Nur ein anderer Admin kann die Rolle ändern oder es sperren, damit immer ein Admin bleibt.',
    ),
  FORBIDDEN: ({ needs }) =>
    says('Das dürfen Sie nicht.', `Fragen Sie jemanden mit der Rolle ${commonText.roles[needs]}.`),
  DEMO_IS_SHARED: () =>
    says(
      'Dieses Beispielhaus wird mit anderen Kassen geteilt und lässt sich hier nicht beenden.',
      'Um neu zu beginnen, schließen Sie die Kasse, benennen Sie ihren Datenordner um und starten Sie den Computer neu. Die Hilfe nennt den Ordner.',
    ),
  DEMONSTRATION_ONLY: () => says('Das geht nur im Beispielhaus.', 'Es wurde nichts geändert.'),
  ALREADY_SET_UP: () =>
    says(
      'Dieses Haus ist schon eingerichtet, vielleicht an einer anderen Kasse.',
      'Melden Sie sich als einer seiner Benutzer an.',
    ),
  EMAIL_TAKEN: ({ email, usedBy }) =>
    says(
      `${usedBy ? usedBy.name : 'Ein anderer Kunde'} hat schon die E-Mail-Adresse „${readableAddress(email)}“.`,
      'Wählen Sie diesen Kunden, oder lassen Sie die Adresse weg.',
    ),
  USERNAME_TAKEN: ({ username }) =>
    says(`Der Benutzername „${username}“ ist schon vergeben.`, 'Wählen Sie einen anderen.'),
  APPROVAL_NEEDED: () => says('Eine Aufsicht muss zustimmen.', 'Bitten Sie sie, hier ihre PIN einzugeben.'),
  PIN_WRONG: ({ left }) =>
    says('Die PIN ist falsch.', `Noch ${counted(left, 'Versuch', 'Versuche')} bis zur Sperre.`),
  PIN_LOCKED: ({ name, isOwn }) =>
    says(
      `Die PIN von ${name} ist nach zu vielen Fehlversuchen gesperrt.`,
      isOwn ? setOwnPin : 'Fragen Sie eine andere Aufsicht. Eine neue PIN hebt die Sperre auf.',
    ),
  PIN_NOT_SET: ({ name, isOwn }) =>
    says(
      `${name} hat noch keine PIN.`,
      isOwn ? setOwnPin : 'Fragen Sie eine andere Aufsicht, oder lassen Sie eine PIN festlegen.',
    ),
}
