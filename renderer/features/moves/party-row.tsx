import { useEffect, useRef } from 'react'
import { Link } from 'wouter'
import type { MoveParty } from '#shared/moves/contract'
import { Tag } from '../../ui/chip'
import { classes } from '../../ui/classes'
import { Kbd } from '../../ui/kbd'
import { orderPath } from '../../ui/paths'
import { planText, stateWords } from '../../ui/text'
import { moveText as text } from '../../ui/text/later'
import { seatsText } from './words'

interface PartyRowProps {
  party: MoveParty
  /** The number keys apply to this party, and the map shows its proposals. */
  isCurrent: boolean
  onCurrent(): void
  onChoose(index: number): void
}

/** One party's owner, current seats and proposals. */
export function PartyRow({ party, isCurrent, onCurrent, onChoose }: PartyRowProps) {
  const { partyId, owner, seats, wheelchairs, proposals, chosen } = party
  const ref = useRef<HTMLDivElement>(null)
  useEffect(() => {
    if (isCurrent) ref.current?.scrollIntoView({ block: 'nearest' })
  }, [isCurrent])
  return (
    <div
      ref={ref}
      role="radiogroup"
      aria-label={`${owner.name ?? owner.number}, ${seatsText(seats)}`}
      aria-current={isCurrent || undefined}
      onFocus={onCurrent}
      onPointerDown={onCurrent}
      className={classes(
        'grid grid-cols-1 gap-0.5 border-b border-b-line border-l-3 py-2 pr-4 pl-3.25',
        isCurrent ? 'border-l-accent-fill bg-accent-soft/50' : 'border-l-transparent',
      )}
    >
      <p className="flex items-center gap-2">
        <span dir="auto" className="truncate text-label">
          {owner.name ?? text.noName}
        </span>
        {wheelchairs > 0 && <Tag tone="accent">{planText.kinds.wheelchair}</Tag>}
        {owner.status !== 'sold' && <Tag>{stateWords[owner.status]}</Tag>}
        <Link
          href={orderPath(owner.orderId)}
          tabIndex={isCurrent ? 0 : -1}
          className="ml-auto shrink-0 text-accent text-meta underline"
        >
          {owner.number}
        </Link>
      </p>
      <p className="pb-0.5 text-ink-soft text-meta">{text.sitsOn(seatsText(seats))}</p>
      {proposals.length === 0 && <p className="text-danger">{text.noSeats(wheelchairs > 0)}</p>}
      {proposals.map(({ seats: offered, isEqual, isTogether }, n) => (
        <label key={seatsText(offered)} className="flex min-h-6 items-center gap-2">
          <input
            type="radio"
            name={partyId}
            checked={n === chosen}
            onChange={() => onChoose(n)}
            tabIndex={isCurrent ? 0 : -1}
            className="size-4 shrink-0 accent-accent-fill"
          />
          <span className={classes('min-w-0 grow', n === chosen ? 'font-[550]' : 'text-ink-soft')}>
            {seatsText(offered, { within: seats[0]?.areaName })}
          </span>
          {!isEqual && <Tag tone="warn">{text.notEqual}</Tag>}
          {!isTogether && <Tag tone="warn">{text.apart}</Tag>}
          {isCurrent && <Kbd>{String(n + 1)}</Kbd>}
        </label>
      ))}
    </div>
  )
}
