import type { drawerRefusals } from '../../../drawers/refusals'
import type { RefusalTexts } from '../../sentence'
import { says } from './phrases'

export const drawerSentences: RefusalTexts<typeof drawerRefusals> = {
  NO_SHIFT: ({ why }) =>
    says(
      why === 'none'
        ? 'In dieser Kasse ist keine Kassenlade.'
        : 'Die Schicht dieser Kassenlade gehört zu einem anderen Tag.',
      'Öffnen Sie eine Schicht, um Bargeld anzunehmen oder auszuzahlen.',
    ),
  SHIFT_IS: ({ drawer, state, terminalId }) =>
    says(
      `${drawer === 0 ? 'Der Tresor' : `Kassenlade ${drawer}`} ${
        {
          open: terminalId ? `ist in Kasse ${terminalId}` : 'ist nicht gezählt',
          paused: 'hat eine unterbrochene Schicht',
          counting: 'wird gerade gezählt',
          closed: 'wurde inzwischen abgeschlossen',
          over: 'hat die Schicht eines anderen Tages',
        }[state]
      }.`,
      'Sehen Sie unter Kassenlade nach.',
    ),
  HOLDS_LESS: ({ isSafe }) =>
    says(
      `Laut den Büchern liegt nicht so viel ${isSafe ? 'im Tresor' : 'in der Kassenlade'}.`,
      isSafe
        ? 'Prüfen Sie den Betrag. Geld von der Bank erfasst die Leitung unter Kassenlade → Tresor → Einlage.'
        : 'Prüfen Sie den Betrag.',
    ),
  PAPER_NUMBERS_NEEDED: () =>
    says(
      'Seit der Wiederherstellung oder Übernahme kann die nächste Nummer schon gedruckt sein.',
      'Geben Sie die letzten Nummern unter Kassenlade ein, und versuchen Sie es erneut.',
    ),
  PAPER_NUMBER_WRONG: ({ why, known }) =>
    says(
      {
        lower: `Nummer ${known} ist schon vergeben.`,
        absurd: `Das liegt zu weit über ${known}, der letzten bekannten Nummer.`,
        'above-shifts': 'Es kann nicht mehr Z-Berichte als Schichten geben.',
      }[why],
      why === 'lower'
        ? 'Behalten Sie sie, wenn kein Papier eine höhere trägt.'
        : 'Sehen Sie noch einmal auf das Papier.',
    ),
  WITNESS_NEEDED: () =>
    says('Dafür braucht es einen Zeugen.', 'Bitten Sie eine andere Aufsicht um ihre PIN.'),
}
