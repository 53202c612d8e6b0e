import type { MoveEffects } from '#shared/moves/contract'
import { Callout } from '../../ui/banner'
import { named } from '../../ui/text'
import { moveText } from '../../ui/text/later'

const text = moveText.effects

/** Summarises what stays the same and what changes. `moving` is the number of customers who get a different seat. */
export function Effects({
  effects: { seats, tickets, blocks, standing, unsold },
  moving,
}: {
  effects: MoveEffects
  moving: number
}) {
  const along = Math.max(0, moving - tickets.displaced)
  const sentences = [
    text.seats(seats),
    tickets.stay > along && text.ticketsStay(tickets.stay - along),
    tickets.relabelled > 0 && text.relabelled(tickets.relabelled),
    tickets.displaced > 0 ? text.displaced(tickets.displaced) : text.nobodyDisplaced,
    along > 0 && text.along(along),
    blocks.lifted > 0 && text.lifted(blocks.lifted),
    blocks.added > 0 && text.blocked(blocks.added),
    ...standing.map(({ name, from, to }) => text.standing(named(name), from, to)),
  ].filter(sentence => sentence !== false)
  return (
    <div className="grid gap-2 px-4 py-3">
      <ul className="grid gap-0.5 text-ink-soft">
        {sentences.map(sentence => (
          <li key={sentence}>{sentence}</li>
        ))}
      </ul>
      {unsold.length > 0 && (
        <Callout tone="warn" title={text.unsold(unsold.map(named))}>
          {text.unsoldNext}
        </Callout>
      )}
    </div>
  )
}
