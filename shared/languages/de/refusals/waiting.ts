import type { WaitingReason, waitingRefusals } from '../../../waiting/refusals'
import type { RefusalTexts, Sentence } from '../../sentence'

const reasons: Record<WaitingReason, Sentence> = {
  listed: {
    what: 'Dieser Kunde steht schon auf der Liste.',
    next: 'Streichen Sie ihn zuerst, wenn er einen anderen Wunsch hat.',
  },
  unreachable: {
    what: 'Wir könnten diesen Kunden nicht erreichen.',
    next: 'Fragen Sie nach einer Telefonnummer.',
  },
  'no-ticket': {
    what: 'Kein Ticket im Verkauf passt zu diesem Wunsch.',
    next: 'Wählen Sie ein anderes Ticket oder weniger Plätze.',
  },
  changed: {
    what: 'Der Eintrag hat sich geändert, oder das Angebot wird gerade bezahlt.',
    next: 'Sehen Sie noch einmal auf die Liste.',
  },
}

export const waitingSentences: RefusalTexts<typeof waitingRefusals> = {
  WAITING_REFUSED: ({ reason }) => reasons[reason],
}
