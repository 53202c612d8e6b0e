import { typedMinor } from '#shared/base/money'
import { classes } from '../../../ui/classes'
import { counterText, formatMoney } from '../../../ui/text'
import { confirm } from '../acts'
import { useDesk, useIsChangePending } from '../desk'
import type { TypedTender } from './cash'

/** The field for the cash received. Digits typed anywhere at the counter go into it, and it can also be tapped. */
export function CashReceived({
  currency,
  disabled,
  tender,
}: {
  currency: string
  disabled: boolean
  tender: TypedTender | undefined
}) {
  const typed = useDesk(state => state.typed)
  const isPending = useIsChangePending()
  const outcome = typed === '' || isPending ? undefined : tender
  return (
    <label
      className={classes(
        'flex h-11 items-center gap-2 rounded-control border px-3',
        disabled ? 'border-line bg-sunken text-ink-off' : 'border-line-control bg-surface',
      )}
    >
      <span className="shrink-0">{counterText.received}</span>
      <input
        inputMode="decimal"
        data-digits-only
        autoComplete="off"
        disabled={disabled}
        // Digits typed before the first ticket are a ticket count, so they are shown on the price keys instead.
        value={disabled ? '' : typed}
        placeholder={disabled ? '' : counterText.exact}
        onChange={event => {
          const { value } = event.target
          // Ignore text that is not an amount: a pasted -50 must not become 50.
          if (value === '' || typedMinor(value, currency) !== undefined) useDesk.setState({ typed: value })
        }}
        onKeyDown={event => {
          if (event.key !== 'Enter' || event.repeat) return
          event.preventDefault()
          confirm()
        }}
        className="min-w-0 grow bg-transparent text-right text-tender tabular-nums outline-none placeholder:font-normal placeholder:text-ink-faint disabled:cursor-not-allowed"
      />
      {outcome && outcome.says !== 'no-amount' && (
        <span
          className={classes(
            'min-w-23 shrink-0 text-right text-meta',
            outcome.says === 'enough' ? 'text-ok' : 'font-semibold text-warn',
          )}
        >
          {outcome.says === 'enough'
            ? counterText.back(formatMoney(outcome.changeMinor, currency))
            : counterText.missing(outcome.missingMinor, currency)}
        </span>
      )}
    </label>
  )
}
