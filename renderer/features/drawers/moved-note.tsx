import { type ReactNode, useState } from 'react'
import type { MadeKind, Movement } from '#shared/drawers/movement'
import { Callout } from '../../ui/banner'
import { formatMoney } from '../../ui/text'
import { drawerPaperText, drawerText } from '../../ui/text/later'
import { PaperButtons } from './report/paper-buttons'
import { ReverseButton } from './reverse-button'

export type MovementSummary = Pick<Movement, 'day' | 'number' | 'amountMinor' | 'currency' | 'witness'> & {
  kind: MadeKind
}

/** Confirms that a cash movement was recorded, and offers to print its slip. */
export function MovedNote(props: { moved: MovementSummary; onReversed?(): void; children?: ReactNode }) {
  const { moved, onReversed, children } = props
  const { day, number, kind, amountMinor, currency } = moved
  const [reversed, setReversed] = useState<number>()
  function onDone() {
    setReversed(number)
    onReversed?.()
  }
  return (
    <>
      <Callout tone="ok" title={drawerText.movement[reversed === number ? 'reversed' : 'recorded']}>
        {drawerPaperText.numbered(number)} · {drawerPaperText.movements[kind]}:{' '}
        {formatMoney(amountMinor, currency)}
      </Callout>
      {reversed === number ? (
        // Offer no slip here, because it would wrongly state that the cash had moved.
        <div className="flex">{children}</div>
      ) : (
        <PaperButtons paper={{ is: 'slip', day, number }}>
          <ReverseButton key={number} movement={moved} hasKey onDone={onDone} />
          {children}
        </PaperButtons>
      )}
    </>
  )
}
