import type { eventRefusals } from '../../../events/refusals'
import type { RefusalTexts } from '../../sentence'
import { count, counted, isOne, listOf, seats } from '../format'
import { says, unchanged } from './phrases'

const claimedIn = (name: string, claimed: number) =>
  `In ${name} ${isOne(claimed) ? 'ist' : 'sind'} ${seats(claimed)} verkauft, reserviert, gehalten oder gesperrt.`

export const eventSentences: RefusalTexts<typeof eventRefusals> = {
  NOT_BLOCKED: ({ places, done = [], left = [] }) =>
    says(
      `${counted(places.length, 'dieser Plätze ist', 'dieser Plätze sind')} nicht gesperrt.`,
      done.length === 0
        ? `${unchanged} Prüfen Sie, wer sie jetzt hat, und wählen Sie neu.`
        : `Geändert: ${count(done.length)}; gesperrt wie zuvor: ${count(left.length)}. Prüfen Sie die Sperren, und wählen Sie neu.`,
    ),
  CAPACITY_CLAIMED: ({ areaName, claimed }) =>
    says(
      claimedIn(areaName, claimed),
      `${areaName} kann nicht kleiner werden. Geben Sie eine höhere Zahl ein.`,
    ),
  STILL_CLAIMED: ({ name, claimed }) =>
    says(claimedIn(name, claimed), `${unchanged} Schließen Sie stattdessen den Verkauf.`),
  EVENT_STAYS: ({ name, hadSales }) =>
    says(
      hadSales ? `Für ${name} wurden schon Tickets verkauft.` : `${name} wurde abgesagt oder verlegt.`,
      'Die Veranstaltung bleibt, weil die Bücher und die Liste ihrer Gäste sie brauchen.',
    ),
  STILL_SOLD_BY: ({ name, ticketNames }) =>
    says(
      `${listOf(ticketNames)} ${isOne(ticketNames.length) ? 'gilt' : 'gelten'} für Plätze in ${name}.`,
      `${unchanged} Entfernen Sie zuerst die Ticketart.`,
    ),
}
