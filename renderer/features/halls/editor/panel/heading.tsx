import type { ReactNode } from 'react'
import type { FoundSeat } from '#shared/halls/plan'
import { editorText as text } from '../../../../ui/text/later'
import { nameOf } from '../map/seat-words'

export function Heading({ title, children }: { title: string; children?: ReactNode }) {
  return (
    <header className="grid shrink-0 grid-cols-1 gap-1 p-3">
      <h2 dir="auto" title={title} aria-live="polite" className="truncate text-left text-panel">
        {title}
      </h2>
      {children}
    </header>
  )
}

/** A short description of the selected seats. */
export function titleOf(seats: readonly FoundSeat[]): string {
  const [first, last] = [seats[0], seats.at(-1)]
  if (!first || !last) return ''
  if (first === last) return nameOf(first)
  if (first.section !== last.section) return text.selected.seats(seats.length)
  const where =
    first.row === last.row ? text.selected.row(first.section.name, first.row.label) : first.section.name
  return text.selected.seatsIn(seats.length, where)
}
