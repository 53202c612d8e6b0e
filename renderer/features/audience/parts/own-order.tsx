import { useState } from 'react'
import type { GuestOrder } from '#shared/audience/contract'
import { collect } from '../state/service'
import { boxOffice, tellFailure, useWelcome } from '../state/visit'
import { text } from '../words'
import { Key } from './controls'
import { OrderCard } from './order-card'

/** An order, and what its owner can do with it here: collect it, pay for it, or cancel it. */
export function OwnOrder({ order: found }: { order: GuestOrder }) {
  const { prints, pays } = useWelcome()
  const [cancelled, setCancelled] = useState<GuestOrder>()
  const [isAsked, setAsked] = useState(false)
  const order = cancelled ?? found
  const codes = [order.code]
  const collects = prints && (order.status === 'sold' || (order.status === 'reserved' && pays))
  return (
    <OrderCard order={order}>
      <p role="status" className="font-semibold empty:sr-only">
        {cancelled ? text.order.cancelled : isAsked && text.order.sure}
      </p>
      <div className="flex flex-wrap gap-2 *:grow empty:hidden">
        {collects && !isAsked && (
          <Key kind="primary" onClick={() => collect(codes)}>
            {order.status === 'sold' ? text.order.print : text.order.payAndPrint}
          </Key>
        )}
        {order.mayCancel && (
          <Key onClick={() => setAsked(!isAsked)}>{isAsked ? text.order.keep : text.order.cancel}</Key>
        )}
        {order.mayCancel && isAsked && (
          <Key kind="danger" onClick={() => boxOffice.cancel({ codes }).then(setCancelled, tellFailure)}>
            {text.order.cancelNow}
          </Key>
        )}
      </div>
    </OrderCard>
  )
}
