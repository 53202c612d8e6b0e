import { useState } from 'react'
import type { DrawersState } from '#shared/drawers/contract'
import type { MadeKind } from '#shared/drawers/movement'
import { type Closing, differenceMinor } from '#shared/drawers/report'
import { markOf, safe } from '#shared/drawers/shift'
import { sectionOf } from '#shared/drawers/since-closing'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { counterText, formatMoney } from '../../../ui/text'
import { drawerText } from '../../../ui/text/later'
import { useOwnKeys } from '../../../ui/use-own-keys'
import { MovedNote, type MovementSummary } from '../moved-note'
import { MovementForm } from '../movement-form'
import { drawerAt } from '../rules/trays'
import { useSinceClosing } from './use-since-closing'

/**
 * Corrects a closed shift by recording a movement for the safe, which now holds the shift's takings. Then offers to print
 * the slip.
 */
export function Correction(props: {
  venue: DrawersState
  closing: Closing
  onMoved(): void
  onLeave(): void
}) {
  const { venue, closing, onMoved, onLeave } = props
  const [moved, setMoved] = useState<MovementSummary>()
  useOwnKeys({ Escape: onLeave })
  const { currency } = closing.shift
  const { answer: since } = useSinceClosing(closing, venue.today)
  const section = sectionOf(closing, currency)
  const leftMinor = since?.leftMinor ?? (section ? differenceMinor(closing.shift, section) : 0)
  function warningOf(kind: MadeKind, amountMinor: number) {
    const afterMinor = leftMinor + (kind === 'correction-in' ? amountMinor : -amountMinor)
    const sum = formatMoney(Math.abs(afterMinor), currency)
    return Math.abs(afterMinor) > Math.abs(leftMinor) && drawerText.movement.widens(sum, afterMinor < 0)
  }
  return (
    <Card className="grid max-w-120 gap-2 p-4">
      {moved ? (
        <MovedNote moved={moved} onReversed={onMoved}>
          <Button size="touch" keys={counterText.keys.escape} onClick={onLeave}>
            {drawerText.movement.back}
          </Button>
        </MovedNote>
      ) : (
        <>
          <p className="text-ink-soft">{drawerText.movement.corrects(closing.z)}</p>
          <MovementForm
            venue={venue}
            drawer={drawerAt(venue, safe)}
            kinds={leftMinor > 0 ? ['correction-out', 'correction-in'] : ['correction-in', 'correction-out']}
            corrects={markOf(closing.shift)}
            currency={currency}
            warningOf={warningOf}
            onLeave={onLeave}
            onDone={done => {
              setMoved(done)
              onMoved()
            }}
          />
        </>
      )}
    </Card>
  )
}
