import { memo } from 'react'
import { useTill } from '../../../sale/page-till'
import { useAcceptedMethods } from '../../../stores/own-methods'
import { ariaKeys } from '../../../ui/chord'
import { classes } from '../../../ui/classes'
import { printedKeys } from '../../../ui/kbd'
import { named, tenderText } from '../../../ui/text'
import { useExchangeNow } from '../exchange'
import { inTurn } from '../keys/in-turn'
import { keyOf } from '../keys/keys'
import { openPanel, payByCard } from './acts'
import { useTender } from './tender-store'

const others = ['split', 'gift', 'own', 'reserve', 'invoice'] as const

/** An exchange must be paid immediately, so reservations and invoices are not offered. */
const ofAnExchange = ['split', 'gift', 'own'] as const

/** The label for the venue's own methods, or the name of the only one if it fits on a key. Undefined if there are none. */
export function useOwnWayName(): string | undefined {
  const [first, second] = useAcceptedMethods()
  const name = first && named(first.name)
  return name && (second || name.length > 7) ? tenderText.way.own : name
}

/** The non-cash payment methods, each with its key. Goods without tickets must also be paid for immediately. */
export const Ways = memo(function Ways({ disabled, hasTickets }: { disabled: boolean; hasTickets: boolean }) {
  const panel = useTender(state => state.panel)
  const isExchanging = useExchangeNow() !== undefined
  const isPaying = useTill(state => state.sale.step !== 'open')
  const isOff = disabled || isPaying
  const spacing = useOwnWayName() ? 'flex-wrap gap-0.5 [&_span]:px-0.5' : 'gap-1'
  return (
    <fieldset aria-label={tenderText.ways} className={classes('flex', spacing)}>
      <WayButton way="card" disabled={isOff} onPress={() => inTurn(payByCard)} />
      {(isExchanging ? ofAnExchange : others).map(way => (
        <WayButton
          key={way}
          way={way}
          disabled={isOff || (!hasTickets && (way === 'reserve' || way === 'invoice'))}
          isOn={panel === way}
          onPress={() => inTurn(() => openPanel(way))}
        />
      ))}
    </fieldset>
  )
})

export function WayButton(props: {
  way: keyof typeof tenderText.way
  disabled: boolean
  isOn?: boolean
  onPress: () => void
}) {
  const { way, disabled, isOn, onPress } = props
  const key = way === 'transfer' ? 'Alt+B' : keyOf(way)
  const ownName = useOwnWayName()
  const name = way === 'own' ? ownName : tenderText.way[way]
  if (!name) return null
  return (
    <button
      type="button"
      disabled={disabled}
      aria-keyshortcuts={ariaKeys(key)}
      aria-pressed={isOn}
      onClick={onPress}
      className={classes(
        'grid h-11 min-w-11 grow place-content-center rounded-control border text-center disabled:cursor-not-allowed disabled:border-line disabled:bg-sunken disabled:text-ink-off',
        isOn
          ? 'border-accent-fill bg-accent-soft text-accent'
          : 'border-line-strong bg-surface enabled:hover:bg-hover',
      )}
    >
      <span className="whitespace-nowrap px-1 font-[550] text-meta leading-4.25">{name}</span>
      <kbd className="font-sans text-key leading-3.5 opacity-80">
        {printedKeys(key).replace('Enter', '↵')}
      </kbd>
    </button>
  )
}
