import { Mail } from 'lucide-react'
import { useState } from 'react'
import { comingIn } from '#shared/audience/coming'
import type { CustomerOrder } from '#shared/audience/contract'
import { newId } from '#shared/base/ids'
import { collect } from '../state/service'
import { boxOffice, tellFailure, useWelcome } from '../state/visit'
import { text } from '../words'
import { Key } from './controls'
import { OrderCard } from './order-card'

/** An order with the actions available to its owner: collect, pay, send by email or cancel. */
export function OwnOrder({ order: found, canBeMailed }: { order: CustomerOrder; canBeMailed?: boolean }) {
  const { prints, pays } = useWelcome()
  const [cancelled, setCancelled] = useState<CustomerOrder>()
  const [isAsked, setAsked] = useState(false)
  const [lastMail, setLastMail] = useState<{ mailedTo: string; of: string }>()
  const order = cancelled ?? found
  const asItStands = JSON.stringify(order)
  const mailed = lastMail?.of === asItStands ? lastMail : undefined
  const codes = [order.code]
  const isOpen = comingIn(order).length > 0
  const collects = prints && isOpen && (order.status === 'sold' || pays)
  const mail = () =>
    boxOffice
      .mailOrder({ operationId: newId(), number: order.number })
      .then(sent => setLastMail({ ...sent, of: asItStands }), tellFailure)
  return (
    <OrderCard order={order}>
      <p role="status" className="font-semibold empty:sr-only">
        {cancelled
          ? text.order.cancelled
          : isAsked
            ? text.order.sure
            : mailed && text.order.mailed(mailed.mailedTo)}
      </p>
      <div className="flex flex-wrap gap-2 *:grow empty:hidden">
        {collects && !isAsked && (
          <Key kind="primary" onClick={() => collect(codes)}>
            {order.status === 'sold' ? text.order.print : text.order.payAndPrint}
          </Key>
        )}
        {canBeMailed && isOpen && !isAsked && (
          <Key icon={Mail} isOff={mailed !== undefined} onClick={mail}>
            {text.order.mail}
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
