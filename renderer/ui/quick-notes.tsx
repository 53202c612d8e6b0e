import { likelyTenders } from '#shared/base/money'
import { cashText, formatMoney } from './text'

/** An amount that a customer might hand over, and the change due. */
export interface CashTender {
  tenderedMinor: number
  changeMinor: number
}

/** The exact amount first, then the amounts that a customer is likely to hand over. */
export function quickTenders(totalMinor: number, currency: string): CashTender[] {
  return [totalMinor, ...likelyTenders(totalMinor, currency)].map(tenderedMinor => ({
    tenderedMinor,
    changeMinor: tenderedMinor - totalMinor,
  }))
}

/** Buttons for the exact amount and for the amounts likely to be tendered. Each shows the change due. */
export function QuickNotes(props: {
  totalMinor: number
  currency: string
  /** There is nothing to pay yet, so the notes are shown without change. */
  isEmpty?: boolean
  disabled?: boolean
  onGiven(tenderedMinor: number): void
}) {
  const { totalMinor, currency, isEmpty = false, disabled = false, onGiven } = props
  // A button has room for a sign such as €, but not for a code such as CHF.
  const narrow = (minor: number) => formatMoney(minor, currency, 'short').replace(currency, '').trim()
  return (
    <fieldset aria-label={cashText.given} className="grid auto-cols-fr grid-flow-col gap-1.5">
      {quickTenders(isEmpty ? 1 : totalMinor, currency).map(({ tenderedMinor, changeMinor }, place) => (
        <button
          key={tenderedMinor}
          type="button"
          disabled={disabled}
          onClick={() => onGiven(tenderedMinor)}
          className="grid h-11 place-content-center rounded-control border border-line-strong bg-surface text-center transition-colors enabled:hover:bg-hover disabled:cursor-not-allowed disabled:border-line disabled:bg-sunken disabled:text-ink-off"
        >
          <span className="text-panel leading-4.5">
            {place === 0 ? cashText.exact : narrow(tenderedMinor)}
          </span>
          {!isEmpty && (
            <span className="text-key leading-3.5 opacity-80">
              {changeMinor === 0 ? cashText.noChange : cashText.back(narrow(changeMinor))}
            </span>
          )}
        </button>
      ))}
    </fieldset>
  )
}
