import { Dialog } from '@base-ui/react/dialog'
import { useRef, useState } from 'react'
import { terminal } from '../../transport'
import { reloadInto } from '../../transport/training-memory'
import { Callout } from '../../ui/banner'
import { Button } from '../../ui/button'
import { FailureCallout } from '../../ui/failure-callout'
import { closeOverlay, useOverlay } from '../../ui/overlay'
import { OverlayDialog } from '../../ui/overlay-dialog'
import { commonText, worded } from '../../ui/text'
import { trainingText } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'
import { situationNow } from '../selling/keys/commands'

const text = trainingText.entry

function hasCustomer(): boolean {
  const { sale, ticketCount, hasBasket, hasGoods, isExchanging } = situationNow()
  return sale !== 'open' || ticketCount > 0 || hasBasket || hasGoods || isExchanging
}

/** Explains training mode and switches this window into it. */
export function TrainingDialog() {
  const startRef = useRef<HTMLButtonElement>(null)
  const [obstacle, setObstacle] = useState(() => (hasCustomer() ? text.saleOpen : undefined))
  const { state, busy, run } = useAction(async () => {
    if (hasCustomer()) return setObstacle(text.saleOpen)
    setObstacle(undefined)
    const prepared = await terminal.training.prepare()
    if (prepared.is === 'nothing-on-sale') return setObstacle(text.nothingOnSale)
    if (prepared.is === 'not-started')
      return setObstacle({ what: text.notStarted, next: worded(prepared.why) })
    // The cashier may have closed the dialog in the meantime to serve a customer.
    if (useOverlay.getState().open === 'training' && !hasCustomer()) reloadInto(prepared.trainingId)
  })
  return (
    <OverlayDialog title={trainingText.name} width="w-112" initialFocus={startRef}>
      <Dialog.Description className="text-ink-soft">{text.about}</Dialog.Description>
      {obstacle && (
        <Callout tone="warn" title={obstacle.what}>
          {obstacle.next}
        </Callout>
      )}
      <FailureCallout state={state} />
      <div className="flex justify-end gap-2">
        <Button keys="Esc" onClick={closeOverlay}>
          {commonText.close}
        </Button>
        <Button ref={startRef} kind="primary" keys="Enter" busy={busy} onClick={() => void run()}>
          {text.start}
        </Button>
      </div>
    </OverlayDialog>
  )
}
