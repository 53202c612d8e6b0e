import { useState } from 'react'
import { newId } from '#shared/base/ids'
import type { LooseCash } from '#shared/drawers/loose-cash'
import { markOf, type Shift } from '#shared/drawers/shift'
import { terminal } from '../../../transport'
import { Button } from '../../../ui/button'
import { FailureCallout } from '../../../ui/failure-callout'
import { formatMoney } from '../../../ui/text'
import { drawerText } from '../../../ui/text/later'
import { useAction } from '../../../ui/use-action'

/** Posts cash that was handled outside a shift to the drawer being counted. */
export function TakeIn({ shift, cash, onDone }: { shift: Shift; cash: LooseCash; onDone(): void }) {
  const { till, currency, amountMinor } = cash
  const [operationId] = useState(newId)
  const { state, busy, run } = useAction(async () => {
    await terminal.drawers.takeIn({ operationId, shift: markOf(shift), till, currency, amountMinor })
    onDone()
  })
  return (
    <>
      <Button size="touch" busy={busy} onClick={() => void run()}>
        {drawerText.verdict.takeIn(formatMoney(Math.abs(amountMinor), currency), amountMinor < 0)}
      </Button>
      <FailureCallout state={state} />
    </>
  )
}
