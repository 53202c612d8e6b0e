import { type Closing, cardDaysOf } from '#shared/drawers/report'
import { terminal } from '../../../transport'
import { Callout } from '../../../ui/banner'
import { formatMoney } from '../../../ui/text'
import { cardTerminalText } from '../../../ui/text/later'
import { useRead } from '../../../ui/use-latest'

const text = cardTerminalText.day

/** Shows the approving manager any end-of-day settlements that card terminals ran after the Z report was sealed. */
export function LaterCardDays({ closing: { shift, cardDays: sealed = [] } }: { closing: Closing }) {
  const { answer } = useRead(() => terminal.drawers.days({ from: shift.day, until: shift.day }), shift.day)
  return cardDaysOf(shift, answer?.cardDays ?? [])
    .filter(({ at }) => !sealed.some(day => day.at === at))
    .map(({ at, deviceId, count, currency, tillMinor, totalMinor }) => (
      <Callout key={at} tone={totalMinor === tillMinor ? 'ok' : 'warn'} title={text.afterZ}>
        {text.recorded(deviceId, count)}
        {totalMinor !== undefined &&
          `: ${text.beside(formatMoney(totalMinor, currency), formatMoney(tillMinor, currency))}`}
      </Callout>
    ))
}
