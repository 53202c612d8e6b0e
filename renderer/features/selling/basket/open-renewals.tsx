import { useLocation } from 'wouter'
import type { TicketLine } from '#shared/orders/order'
import { useTill } from '../../../sale/page-till'
import { terminal } from '../../../transport'
import { Callout } from '../../../ui/banner'
import { Button } from '../../../ui/button'
import { orderPath } from '../../../ui/paths'
import { seasonsText } from '../../../ui/text/later'
import { useRead } from '../../../ui/use-latest'

const text = seasonsText.sale

/** Warns if the customer has a reservation of a package that is in the basket, such as a renewal. */
export function OpenRenewals({ lines }: { lines: readonly TicketLine[] }) {
  const [, navigate] = useLocation()
  const { username, name = '' } = useTill(state => state.buyer) ?? {}
  const { answer } = useRead(
    async () =>
      username ? { username, ...(await terminal.orders.find({ of: { by: 'buyer', username } })) } : undefined,
    username,
  )
  const open = answer?.rows.find(
    ({ status, seasons }) =>
      status === 'reserved' && seasons?.some(candidate => lines.some(({ season }) => season?.name === candidate.name)),
  )
  if (!open || answer?.username !== username) return null
  return (
    <div className="p-2">
      <Callout tone="warn" title={text.hasReservation(name)}>
        <Button size="small" onClick={() => navigate(orderPath(open.orderId))}>
          {text.openReservation(open.number)}
        </Button>
      </Callout>
    </div>
  )
}
