import type { codeRefusals } from '../../../codes/refusals'
import type { RefusalTexts } from '../../sentence'
import { says, unsold } from './phrases'

const unusable = {
  unknown: 'existiert nicht',
  'used-up': 'ist schon aufgebraucht',
  'not-yet': 'gilt noch nicht',
  ended: 'gilt nicht mehr',
  'other-event': 'gilt nur für andere Veranstaltungen',
  unpaid: 'ist noch nicht bezahlt',
  cancelled: 'wurde storniert',
  blocked: 'ist gesperrt',
  'other-currency': 'hat eine andere Währung',
}

export const codeSentences: RefusalTexts<typeof codeRefusals> = {
  GIFT_TOO_LOW: ({ code, balanceMinor, reason }) =>
    reason
      ? says(
          `Die Geschenkkarte „${code}“ ${unusable[reason]}.`,
          `Nichts wurde gebucht. ${reason === 'blocked' ? 'Fragen Sie nach der Ersatzkarte. Gibt es keine, lassen Sie die Karte unter Verwaltung → Geschenkkarten ersetzen.' : 'Prüfen Sie den Code, oder wählen Sie eine andere Zahlungsart.'}`,
        )
      : says(
          balanceMinor === 0
            ? 'Diese Geschenkkarte ist leer.'
            : 'Das Guthaben dieser Geschenkkarte reicht nicht.',
          'Nichts wurde abgebucht. Prüfen Sie das Guthaben, und kassieren Sie den Rest anders.',
        ),
  VOUCHER_UNUSABLE: ({ code, reason }) =>
    says(
      `Der Gutschein „${code}“ ${unusable[reason]}.`,
      `${unsold} Entfernen Sie den Gutschein, oder nutzen Sie einen anderen.`,
    ),
  GIFT_SPENT: ({ code }) =>
    says(
      `Mit der Geschenkkarte „${code}“ wurde schon bezahlt; sie kann nicht zurück.`,
      'Nichts wurde erstattet. Erstatten Sie den Rest des Auftrags ohne sie.',
    ),
  GIFT_IS_SOLD: ({ code }) =>
    says(
      `Die Geschenkkarte „${code}“ wurde an einer Kasse verkauft.`,
      'Erstatten Sie sie in ihrem Auftrag, damit auch das Geld zurückgeht.',
    ),
  CODE_TAKEN: ({ code }) =>
    says(
      `Eine andere Karte hat schon den Code „${code}“.`,
      'Wählen Sie einen anderen Code, oder prüfen Sie das Guthaben dieser Karte.',
    ),
}
