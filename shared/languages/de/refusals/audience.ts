import type { audienceRefusals } from '../../../audience/refusals'
import type { RefusalTexts } from '../../sentence'
import { says } from './phrases'

const ask = 'Bitte fragen Sie an der Kasse.'

export const audienceSentences: RefusalTexts<typeof audienceRefusals> = {
  WINDOW_CANNOT: ({ why }) =>
    says(
      {
        'no-card-terminal': 'Hier können Sie nicht bezahlen.',
        'no-paper': 'Hier lassen sich gerade keine Tickets drucken. Es wurde nichts abgebucht.',
        busy: 'Eine Zahlung läuft noch.',
      }[why],
      why === 'busy' ? 'Warten Sie, bis sie beendet ist.' : ask,
    ),
  TOO_MANY_PLACES: ({ of, limit }) =>
    says(
      {
        basket: `Die Höchstzahl an Plätzen auf einmal ist ${limit}.`,
        guest: `Die Höchstzahl an Plätzen, die Sie reservieren können, ist ${limit}.`,
        event: 'Hier lassen sich im Moment keine weiteren Plätze festhalten.',
      }[of],
      'Wählen Sie weniger, oder fragen Sie an der Kasse.',
    ),
  ASK_AT_COUNTER: ({ why, number }) =>
    says(
      {
        collected: `Die Tickets von Auftrag ${number} wurden schon ausgegeben.`,
        over: `Auftrag ${number} hat keine Tickets mehr.`,
        'staff-only': `Das kann für Auftrag ${number} nur unser Personal tun.`,
      }[why],
      ask,
    ),
}
