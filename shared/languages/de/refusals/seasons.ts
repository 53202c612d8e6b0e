import type { SeasonReason, seasonRefusals } from '../../../seasons/refusals'
import type { RefusalTexts, Sentence } from '../../sentence'

const reasons: Record<SeasonReason, (name: string) => Sentence> = {
  closed: () => ({
    what: `Dieses Abo ist nicht im Verkauf.`,
    next: 'Die Leitung öffnet es unter Verwalten → Abos.',
  }),
  dates: () => ({
    what: `Das sind nicht die Termine, die das Abo braucht.`,
    next: 'Wählen Sie so viele, wie es nennt.',
  }),
  'no-price': name => ({
    what: `Das Abo hat keinen Preis für ${name}.`,
    next: 'Wählen Sie eine andere Zone oder einen anderen Preis.',
  }),
  'no-seats': () => ({
    what: `Solche Plätze sind an den meisten Terminen nicht frei.`,
    next: 'Wählen Sie einen anderen Platz, eine andere Zone oder weniger Personen.',
  }),
  'sold-out': name => ({
    what: `Für ${name} sind zu wenige Plätze übrig.`,
    next: 'Wählen Sie eine andere Zone, oder verkaufen Sie die anderen Termine einzeln.',
  }),
  whole: () => ({
    what: `Ein Abo ändert sich nur im Ganzen.`,
    next: 'Entfernen Sie es aus dem Warenkorb, und wählen Sie es neu.',
  }),
  'late-deadline': () => ({
    what: 'Diese Frist endet nach dem ersten Termin des Abos.',
    next: 'Wählen Sie eine frühere, damit sich Plätze noch verkaufen lassen.',
  }),
  'earlier-deadline': () => ({
    what: 'Die Abonnenten haben schon eine spätere Frist.',
    next: 'Behalten Sie sie, oder wählen Sie eine spätere.',
  }),
  'no-renewal': () => ({
    what: `Nur ein Abo mit festen Terminen lässt sich verlängern.`,
    next: 'Es muss auch das Abo der letzten Spielzeit nennen.',
  }),
  'in-use': () => ({
    what: `Dieses Abo hat Abonnenten, oder ein anderes folgt ihm.`,
    next: 'Nehmen Sie es stattdessen aus dem Verkauf.',
  }),
}

export const seasonSentences: RefusalTexts<typeof seasonRefusals> = {
  SEASON_REFUSED: ({ reason, name = '' }) => reasons[reason](name),
}
