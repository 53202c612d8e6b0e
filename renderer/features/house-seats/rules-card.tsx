import { useState } from 'react'
import {
  type HoldRule,
  type HoldRules,
  holdColours,
  holdSellers,
  ruledKinds,
  soldOutRules,
} from '#shared/house-seats/rules'
import { holdLetter, minutesBeforeAtMost } from '#shared/house-seats/rules-shape'
import { createTryIds } from '../../stores/try-ids'
import { terminal } from '../../transport'
import { Callout } from '../../ui/banner'
import { Button } from '../../ui/button'
import { Card } from '../../ui/card'
import { FailureCallout } from '../../ui/failure-callout'
import { TextField } from '../../ui/field'
import { KeyedButton } from '../../ui/keyed-button'
import { NumberField, typedCount } from '../../ui/number-field'
import { Select } from '../../ui/select'
import { basketText } from '../../ui/text'
import { laterText } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'
import { useChecked } from '../../ui/use-form'
import { HoldLetter } from '../selling/house-seats/hold-letter'

const { rules: text, kinds } = laterText.houseSeatsText
const tries = createTryIds()
const columns = ['letter', 'colour', 'soldBy', 'minutesBefore', 'whenSoldOut', 'goesByItself'] as const

const optionsOf = <Value extends string>(values: readonly Value[], words: Record<Value, string>) =>
  values.map(value => ({ value, label: words[value] }))

function problemsOf(rules: HoldRules): Record<string, string> {
  const problems: Record<string, string> = {}
  for (const kind of ruledKinds) {
    const { letter, minutesBefore } = rules[kind]
    if (
      !holdLetter.test(letter) ||
      ruledKinds.some(other => other !== kind && rules[other].letter === letter)
    )
      problems[`${kind} letter`] = text.wrongLetter
    if ((minutesBefore ?? 0) > minutesBeforeAtMost)
      problems[`${kind} minutesBefore`] = text.wrongMinutes(minutesBeforeAtMost)
  }
  return problems
}

/** The venue's hold types, one per row. */
export function RulesCard({ rules, onDone }: { rules: HoldRules; onDone(): void }) {
  const [seen] = useState(rules)
  const [wanted, setWanted] = useState(rules)
  const { state, busy, run } = useAction(async () => {
    await tries.send(terminal.holds.setRules, { seen, wanted })
    onDone()
  })
  const { problems, submit } = useChecked(
    () => problemsOf(wanted),
    () => run(),
  )
  const [problem] = Object.values(problems)
  return (
    <Card
      title={text.title}
      aside={<p className="text-ink-soft text-meta">{text.about}</p>}
      className="min-h-0 max-w-5xl"
    >
      <form onSubmit={submit} noValidate className="grid gap-2 overflow-y-auto px-4 py-3">
        <div className="grid grid-cols-[auto_3rem_1fr_1.2fr_1fr_1.5fr_1.3fr] items-center gap-x-2 gap-y-1">
          <span />
          {columns.map(column => (
            <span key={column} className="text-ink-soft text-meta">
              {text[column]}
            </span>
          ))}
          {ruledKinds.map((kind, n) => {
            const rule = wanted[kind]
            const set = (part: Partial<HoldRule>) => setWanted({ ...wanted, [kind]: { ...rule, ...part } })
            const field = (column: (typeof columns)[number]) => {
              const name = `${kind} ${column}`
              return {
                name,
                label: `${kinds[kind]}: ${text[column]}`,
                labelShown: false,
                error: problems[name] && '',
              }
            }
            return (
              <div key={kind} className="contents">
                <span className="flex items-center gap-2 text-label">
                  <HoldLetter rule={rule} /> {kinds[kind]}
                </span>
                <TextField
                  {...field('letter')}
                  autoFocus={n === 0}
                  value={rule.letter}
                  onValue={typed => set({ letter: typed.slice(-1).toUpperCase() })}
                />
                <Select
                  {...field('colour')}
                  value={rule.colour}
                  options={optionsOf(holdColours, text.colours)}
                  onValue={colour => set({ colour })}
                />
                <Select
                  {...field('soldBy')}
                  value={rule.soldBy}
                  options={optionsOf(holdSellers, text.sellers)}
                  onValue={soldBy => set({ soldBy })}
                />
                <NumberField
                  {...field('minutesBefore')}
                  value={String(rule.minutesBefore ?? '')}
                  onValue={typed =>
                    set({ minutesBefore: typed === '' ? null : (typedCount(typed) ?? rule.minutesBefore) })
                  }
                />
                <Select
                  {...field('whenSoldOut')}
                  value={rule.whenSoldOut}
                  options={optionsOf(soldOutRules, text.soldOut)}
                  onValue={whenSoldOut => set({ whenSoldOut })}
                />
                <Select
                  {...field('goesByItself')}
                  value={rule.goesByItself ? 'byItself' : 'offered'}
                  options={optionsOf(['offered', 'byItself'] as const, text.going)}
                  onValue={going => set({ goesByItself: going === 'byItself' })}
                />
              </div>
            )
          })}
        </div>
        {problem && <Callout tone="danger" title={problem} />}
        <FailureCallout state={state} />
        <div className="flex gap-1.5">
          <Button type="submit" kind="primary" keys="Enter" busy={busy}>
            {text.save}
          </Button>
          <KeyedButton kind="quiet" keys="Escape" onPress={onDone}>
            {basketText.cancel}
          </KeyedButton>
        </div>
      </form>
    </Card>
  )
}
