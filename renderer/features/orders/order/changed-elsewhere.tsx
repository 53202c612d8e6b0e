import { useEffect, useRef, useState } from 'react'
import type { OrderView } from '#shared/orders/find-orders'
import type { OrderStep } from '#shared/orders/order'
import { useUser } from '../../../stores/session'
import { useTerminal } from '../../../stores/terminal'
import { Callout } from '../../../ui/banner'
import { Button } from '../../../ui/button'
import { ordersText } from '../../../ui/text/later'

/** Shows that another user or till changed the order while it was open. The page already displays the new state. */
export function ChangedElsewhere({ view: { order, people } }: { view: OrderView }) {
  const known = useRef(order.steps?.length ?? 0)
  const [news, setNews] = useState<OrderStep>()
  const username = useUser()?.username
  const till = useTerminal(({ welcome }) => welcome?.terminalId)

  useEffect(() => {
    const all = order.steps ?? []
    const last = all.length > known.current ? all.at(-1) : undefined
    known.current = all.length
    if (last && (last.by !== username || last.terminalId !== till)) setNews(last)
  }, [order, username, till])

  if (!news) return null
  const { action, by, terminalId } = news
  const what = ordersText.what[action] ?? ordersText.otherStep
  return (
    <Callout tone="warn" title={ordersText.changedElsewhere(what, people[by] ?? by, terminalId)}>
      <Button kind="quiet" size="small" className="-ml-2.5" onClick={() => setNews(undefined)}>
        {ordersText.tidy}
      </Button>
    </Callout>
  )
}
