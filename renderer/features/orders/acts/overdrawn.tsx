import { markOf } from '#shared/drawers/shift'
import { useDrawers } from '../../../stores/drawers'
import { terminal } from '../../../transport'
import { ordersText } from '../../../ui/text/later'
import { useRead } from '../../../ui/use-latest'

/** Warns when the expected cash in this till's drawer does not cover the refund. */
export function Overdrawn({ aboutToPayMinor = 0 }: { aboutToPayMinor?: number }) {
  const shift = useDrawers(venue => venue?.drawers.find(({ number }) => number === venue.here)?.shift)
  const { answer } = useRead(
    async () => shift && terminal.drawers.activity({ shift: markOf(shift), aboutToPayMinor }),
    aboutToPayMinor,
  )
  return answer?.isOverdrawn && <p className="mb-2 text-label text-warn">{ordersText.overdrawn}</p>
}
