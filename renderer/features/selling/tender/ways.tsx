import { useTill } from '../../../sale/page-till'
import { ariaKeys } from '../../../ui/chord'
import { classes } from '../../../ui/classes'
import { printedKeys } from '../../../ui/kbd'
import { tenderText } from '../../../ui/text'
import { useExchangeNow } from '../exchange'
import { inTurn } from '../keys/in-turn'
import { keyOf } from '../keys/keys'
import { openPanel, payByCard } from './acts'
import { useTender } from './tender-store'

const others = ['split', 'gift', 'reserve', 'invoice'] as const

/** An exchange must be paid immediately, so reservations and invoices are not offered. */
const ofAnExchange = ['split', 'gift'] as const

/** The non-cash payment methods, each with its key. Goods without tickets must also be paid for immediately. */
export function Ways({ disabled, hasTickets }: { disabled: boolean; hasTickets: boolean }) {
  const panel = useTender(state => state.panel)
  const isExchanging = useExchangeNow() !== undefined
  const isPaying = useTill(state => state.sale.step !== 'open')
  const isOff = disabled || isPaying
  return (
    <fieldset aria-label={tenderText.ways} className="flex gap-1">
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
}

export function WayButton(props: {
  way: keyof typeof tenderText.way
  disabled: boolean
  isOn?: boolean
  onPress: () => void
}) {
  const { way, disabled, isOn, onPress } = props
  const key = way === 'transfer' ? 'Alt+B' : keyOf(way)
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
      <span className="whitespace-nowrap px-1 font-[550] text-meta leading-4.25">{tenderText.way[way]}</span>
      <kbd className="font-sans text-key leading-3.5 opacity-80">
        {printedKeys(key).replace('Enter', '↵')}
      </kbd>
    </button>
  )
}
