import type { TicketLine } from '#shared/orders/order'
import { notify, useNotice } from '../../../sale/page-till'
import {
  besideNotice,
  noOtherSeatsNotice,
  ordinarySeatsNotice,
  partedNotice,
} from '../../../sale/rules/notices'
import { counterText } from '../../../ui/text'
import type { EventSelection } from '../choice'
import { useDesk } from '../desk'
import { finder } from './find-seats'
import { groupLines } from './seat-group'

/** The seats that the price keys have just held. */
export interface SeatingResult {
  /** How many wheelchair places were requested earlier but were not available. */
  lacking?: number | undefined
  /** `byHand` lists the manually chosen seats. `beside` is how many of the `count` added seats are next to them. */
  byHand?: readonly TicketLine[]
  beside?: number
  count?: number
}

/** Warns about seating problems that the customer would only notice in the hall. A refusal takes priority over the warning. */
export async function warnOfSeats(
  choice: EventSelection,
  { lacking = 0, byHand, beside = 0, count = 0 }: SeatingResult,
): Promise<void> {
  const { group } = useDesk.getState()
  const { notice } = useNotice.getState()
  if (notice && !notice.isView) return
  if (byHand) {
    if (beside < count) notify(besideNotice(byHand, beside, count))
    return
  }
  const lines = groupLines(group)
  if (!group || lines.length === 0) return
  const { ticketType, accessible, seating } = group
  const request = { ticketType, accessible, priceTypes: pricesOf(lines) }
  const isLacking = lacking > 0 && accessible === 0
  if (!isLacking && seating.patches === 1) return
  const { elsewhere } = await finder()
  if (isLacking) {
    const wheelchairs = Math.min(lacking, lines.length)
    notify(ordinarySeatsNotice(lacking, elsewhere(choice, { ...request, accessible: wheelchairs }, lines)))
  } else {
    const together = elsewhere(choice, request, lines, true)
    notify(partedNotice(lines.length, seating.patches, together))
  }
}

/** Reports that the zone has no other seats for the party, or that there are no earlier seats to go back to. */
export async function warnOfNoOther(choice: EventSelection, by: 1 | -1): Promise<void> {
  const group = useDesk.getState().group
  const lines = groupLines(group)
  if (!group || lines.length === 0) return
  if (by < 0) {
    notify({ tone: 'warn', ...counterText.noSeatsBefore })
    return
  }
  const { elsewhere } = await finder()
  const request = { ticketType: group.ticketType, accessible: group.accessible, priceTypes: pricesOf(lines) }
  notify(noOtherSeatsNotice(lines, elsewhere(choice, request, lines, true)))
}

const pricesOf = (lines: readonly TicketLine[]) => lines.map(line => line.priceType)
