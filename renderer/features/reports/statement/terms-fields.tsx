import { longestCostName, mostCosts } from '#shared/drawers/terms'
import { TextField } from '../../../ui/field'
import { MoneyField } from '../../../ui/money-field'
import { statementText } from '../../../ui/text/later'
import { amountIn, isBlank, rateIn, type TypedCost, type TypedTerms } from './typed-terms'

const text = statementText.terms

function problemOf(amount: string, currency: string) {
  if (amountIn(amount, currency) !== undefined) return undefined
  return /^\D*[-−–]/.test(amount) ? text.negative : text.noAmount
}

interface TermsFieldsProps {
  typed: TypedTerms
  currency: string
  onTyped(typed: TypedTerms): void
}

/** Share, guarantee, card commission and royalties. */
export function TermsFields({ typed, currency, onTyped }: TermsFieldsProps) {
  const field = (name: Exclude<keyof TypedTerms, 'costs'>) => ({
    label: text[name],
    value: typed[name],
    onValue: (value: string) => onTyped({ ...typed, [name]: value }),
  })
  const rate = (name: 'share' | 'commission' | 'royalties') => (
    <TextField
      {...field(name)}
      unit="%"
      inputMode="decimal"
      autoComplete="off"
      error={rateIn(typed[name]) === undefined ? text.noRate : undefined}
    />
  )
  return (
    <div className="grid grid-cols-2 items-start gap-2">
      {rate('share')}
      <MoneyField {...field('guarantee')} currency={currency} error={problemOf(typed.guarantee, currency)} />
      <p className="col-span-2 text-ink-faint text-meta">{text.greater}</p>
      {rate('commission')}
      {rate('royalties')}
    </div>
  )
}

/** One line per cost. Typing in the last line adds a new line, and empty lines are ignored. */
export function CostFields({ typed, currency, onTyped, title }: TermsFieldsProps & { title: string }) {
  const used = typed.costs.slice(0, typed.costs.findLastIndex(cost => !isBlank(cost)) + 1)
  const lines = [...used, { what: '', amount: '' }].slice(0, mostCosts)
  const set = (n: number, cost: TypedCost) => onTyped({ ...typed, costs: lines.with(n, cost) })
  return (
    <fieldset className="grid gap-1.5">
      <legend className="mb-1 text-label">{title}</legend>
      {[...lines.entries()].map(([n, cost]) => (
        <div key={n} className="grid grid-cols-[1fr_7rem] items-start gap-2">
          <TextField
            label={text.costName(n + 1)}
            labelShown={false}
            placeholder={text.costHint}
            maxLength={longestCostName}
            value={cost.what}
            onValue={what => set(n, { ...cost, what })}
            error={!isBlank(cost) && !cost.what.trim() ? text.noName : undefined}
          />
          <MoneyField
            label={text.costAmount(n + 1)}
            labelShown={false}
            currency={currency}
            value={cost.amount}
            onValue={amount => set(n, { ...cost, amount })}
            error={problemOf(cost.amount, currency)}
          />
        </div>
      ))}
    </fieldset>
  )
}
