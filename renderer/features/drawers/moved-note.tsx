import { type ReactNode, useState } from 'react'
import type { Movement } from '#shared/drawers/movement'
import { Callout } from '../../ui/banner'
import { ReverseButton } from '../../ui/reverse-button'
import { formatMoney } from '../../ui/text'
import { drawerPaperText, drawerText } from '../../ui/text/later'
import { PaperButtons } from './report/paper-buttons'

export type Moved = Pick<Movement, 'day' | 'number' | 'kind' | 'amountMinor' | 'currency'>

/** Says that a movement is recorded, and offers its slip. */
export function MovedNote({ moved, children }: { moved: Moved; children?: ReactNode }) {
  const { day, number, kind, amountMinor, currency } = moved
  const [reversed, setReversed] = useState<number>()
  return (
    <>
      <Callout tone="ok" title={drawerText.movement[reversed === number ? 'reversed' : 'recorded']}>
        {drawerPaperText.numbered(number)} · {drawerPaperText.movements[kind]}:{' '}
        {formatMoney(amountMinor, currency)}
      </Callout>
      <PaperButtons paper={{ is: 'slip', day, number }}>
        <ReverseButton key={number} day={day} number={number} hasKey onDone={() => setReversed(number)} />
        {children}
      </PaperButtons>
    </>
  )
}
