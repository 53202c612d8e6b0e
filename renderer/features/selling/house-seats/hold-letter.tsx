import type { HoldRule } from '#shared/house-seats/rules'

/** A hold type's letter, as drawn on the map. */
export function HoldLetter({ rule }: { rule: Pick<HoldRule, 'letter' | 'colour'> | undefined }) {
  return (
    <span
      className="inline-grid size-4.5 shrink-0 place-items-center rounded-key border border-current bg-surface font-semibold text-key"
      style={{ color: `var(--color-hold-${rule?.colour ?? 'grey'})` }}
    >
      {rule?.letter}
    </span>
  )
}
