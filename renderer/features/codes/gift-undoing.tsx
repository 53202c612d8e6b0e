import { useState } from 'react'
import { Link } from 'wouter'
import type { GiftCard } from '#shared/codes/contract'
import { createTryIds } from '../../stores/try-ids'
import { terminal } from '../../transport'
import { Button } from '../../ui/button'
import { FailureCallout } from '../../ui/failure-callout'
import { orderPath } from '../../ui/paths'
import { codesText } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'

const text = codesText.gifts

/** Reverses a gift card. A sold card is refunded through its order; a card issued here is cancelled after confirmation. */
export function GiftUndoing({ gift, onDone }: { gift: GiftCard; onDone(): unknown }) {
  const { code, orderId, state, balanceMinor } = gift
  const [tries] = useState(createTryIds)
  const [isAsking, setAsking] = useState(false)
  const cancelling = useAction(async () => {
    await tries.send(terminal.codes.cancelGift, { code })
    await onDone()
    setAsking(false)
  })
  if (orderId)
    return (
      <Link href={orderPath(orderId)} className="text-ink-soft underline underline-offset-2 hover:text-ink">
        {text.order}
      </Link>
    )
  if (state || balanceMinor === 0) return null
  return (
    <div className="-mx-2.5 flex flex-wrap gap-1.5">
      <Button kind="quiet" size="small" onClick={() => setAsking(!isAsking)}>
        {isAsking ? text.keep : text.cancel}
      </Button>
      {isAsking && (
        <Button kind="danger" size="small" busy={cancelling.busy} onClick={() => void cancelling.run()}>
          {text.reallyCancel}
        </Button>
      )}
      <FailureCallout state={cancelling.state} />
    </div>
  )
}
