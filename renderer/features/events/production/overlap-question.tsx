import type { ReactNode } from 'react'
import { usualHours } from '#shared/events/schedule'
import { useTimeZone } from '../../../stores/terminal'
import { Callout } from '../../../ui/banner'
import { Button } from '../../../ui/button'
import { shortDay, timeOfDay } from '../../../ui/dates'
import { productionText } from '../../../ui/text/later'
import type { NamedBooking } from './placing'

const text = productionText.overlap
const shownAtMost = 3

export type Overlap = Record<'own' | 'other', NamedBooking>

export const whenOf = ({ start }: { start: string }, timeZone: string): string =>
  `${shortDay(start, timeZone)} ${timeOfDay(start, timeZone)}`

interface OverlapQuestionProps {
  overlaps: readonly Overlap[]
  /** The buttons for continuing. */
  children: ReactNode
  onBack(): void
}

/** Asks for confirmation when performances overlap in the same hall. A second Enter goes back without saving. */
export function OverlapQuestion({ overlaps, children, onBack }: OverlapQuestionProps) {
  const timeZone = useTimeZone()
  return (
    <Callout tone="warn" title={text.title(overlaps.length)}>
      <ul>
        {overlaps.slice(0, shownAtMost).map(({ own, other }) => (
          <li key={own.start} className="truncate">
            {text.line(whenOf(own, timeZone), other.name, other.location, whenOf(other, timeZone))}
          </li>
        ))}
      </ul>
      <p className="text-meta">{text.rule(usualHours)}</p>
      <div className="flex flex-wrap gap-2 pt-2">
        <Button size="small" autoFocus onClick={onBack}>
          {text.back}
        </Button>
        {children}
      </div>
    </Callout>
  )
}
