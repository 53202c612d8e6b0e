import { useState } from 'react'
import { linesLost } from '#shared/cancelling/called-off'
import { scannedPaper, seatOnPaper } from '#shared/moves/moved-tickets'
import type { OrderView } from '#shared/orders/find-orders'
import { keptLines } from '#shared/orders/order-rules'
import { Callout } from '../../../ui/banner'
import { ordersText } from '../../../ui/text/later'
import { placeWords } from '../rules/place-words'
import { scannedIn } from '../rules/scanned-in'

const text = ordersText.paper

/**
 * Shows a scanned ticket's status, unless it is simply valid. Without a scan, it warns if the customer's tickets still
 * show their seats from before a move.
 */
export function PaperCallout({
  view: { order, losses },
  code,
}: {
  view: OrderView
  code: string | undefined
}) {
  // A ticket for a cancelled performance still entitles its holder to a refund.
  const cancelled = (losses ?? [])
    .filter(({ isCancelled }) => isCancelled)
    .flatMap(({ eventId, lostIn }) => linesLost(order, eventId, lostIn))
  const standing = [...keptLines(order), ...cancelled]
  const ticket = scannedIn(order, code, standing)
  const paper = ticket && scannedPaper(order, ticket, standing)
  // If a ticket is invalidated while its order is open, it was still valid when scanned, so it needs no warning.
  const [whenScanned] = useState(paper?.is)
  const hasEnded = (is: typeof whenScanned) => is === 'given-up' || is === 'replaced'
  if (hasEnded(paper?.is) && !hasEnded(whenScanned)) return null
  // The cancellation callout already explains why this ticket is no longer valid.
  if (paper?.is === 'valid' && cancelled.includes(paper.line)) return null
  if (paper?.is === 'given-up') return <Callout tone="danger" title={text.givenUp} />
  if (paper?.is === 'replaced')
    return (
      <Callout tone="danger" title={text.replaced}>
        {(paper.line.issue ? text.replacedBy : text.replacedByList)(placeWords(paper.line))}
      </Callout>
    )
  if (paper?.was)
    return (
      <Callout tone="ok" title={text.moved(placeWords(paper.line))}>
        {text.movedFrom(placeWords(paper.was))}
      </Callout>
    )
  const outdated = keptLines(order).filter(line => seatOnPaper(order, line)).length
  if (outdated === 0) return null
  return (
    <Callout tone="warn" title={text.outdated(outdated)}>
      {text.outdatedNext}
    </Callout>
  )
}
