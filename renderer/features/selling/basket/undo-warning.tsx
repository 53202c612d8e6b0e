import { useEffect, useState } from 'react'
import type { OrderView } from '#shared/orders/find-orders'
import { followFeed } from '../../../stores/follow-feed'
import { terminal } from '../../../transport'
import { AdmittedWarning } from '../../../ui/admitted-warning'

/** Warns if tickets of the sale that is about to be undone have been admitted. */
export function UndoWarning({ orderId }: { orderId: string }) {
  const [view, setView] = useState<OrderView>()
  useEffect(
    () =>
      followFeed({
        open: (_resume, signal) => terminal.orders.view({ orderId }, { signal }),
        onSnapshot: setView,
        onChange: setView,
        onRefused() {},
      }),
    [orderId],
  )
  return <AdmittedWarning count={view?.used?.length} className="basis-full" />
}
