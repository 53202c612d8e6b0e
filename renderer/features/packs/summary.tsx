import type { EventSummary } from '#shared/events/contract'
import { salesEndMs } from '#shared/events/event'
import { venueNow } from '../../ui/dates'
import { EveningFigure } from '../../ui/evening-figure'
import { laterText } from '../../ui/text/later'
import { useManualTickets, usePack } from './use-pack'

const text = laterText.packsText

export function PackSummary({ event }: { event: EventSummary }) {
  const { pack, says, isMissing } = usePack(event)
  const manualTickets =
    useManualTickets(event.eventId).value?.blanks.filter(({ state }) => state !== 'void') ?? []
  const doubleSales = manualTickets.filter(({ state }) => state === 'clash').length
  const typed = manualTickets.length > 0 && `${text.blanks.typed}, ${text.blanks.clashes(doubleSales)}`
  const isSelling = event.status !== 'cancelled' && venueNow() < salesEndMs(event)
  const warning =
    (pack?.saved?.paper === 'failed' && text.notPrinted) ||
    (isSelling && pack?.leftOut?.length && text.leftOut(pack.leftOut)) ||
    (isMissing && says)
  return (
    <EveningFigure value={manualTickets.length || undefined} isDue={Boolean(warning) || doubleSales > 0}>
      {[typed, warning].filter(Boolean).join('; ') || says}
    </EveningFigure>
  )
}

export const NoPack = () => <EveningFigure>{text.notInTraining}</EveningFigure>
