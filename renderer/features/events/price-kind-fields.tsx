import { TextField } from '../../ui/field'
import { NumberField } from '../../ui/number-field'
import { Select } from '../../ui/select'
import { eventsText } from '../../ui/text/later'
import type { KindDraft } from './price-kinds'
import type { EventProblems } from './problems'

const text = eventsText.priceTypes
const rules = ['each', 'party', 'fromCount'] as const

interface PriceKindFieldsProps {
  draft: KindDraft
  problems: EventProblems
  /** Only the name can change. */
  isRuleFixed?: boolean
  onDraft(draft: KindDraft): void
}

/** The fields for a price type's name and rule: per ticket, per party, or with a minimum number of tickets. */
export function PriceKindFields({ draft, problems, isRuleFixed = false, onDraft }: PriceKindFieldsProps) {
  return (
    <div className="grid min-w-0 grow grid-cols-[minmax(0,1fr)_minmax(0,1fr)_--spacing(20)] items-start gap-2">
      <TextField
        label={text.name}
        name="kindName"
        value={draft.name}
        onValue={name => onDraft({ ...draft, name })}
        error={problems.kindName}
        placeholder={text.nameHint}
        autoComplete="off"
        dir="auto"
        autoFocus
      />
      <Select
        label={text.rule}
        value={draft.rule}
        disabled={isRuleFixed}
        options={rules.map(value => ({ value, label: text.rules[value] }))}
        onValue={rule => onDraft({ ...draft, rule })}
      />
      {draft.rule !== 'each' && (
        <NumberField
          label={text.counts[draft.rule]}
          name="kindCount"
          value={draft.count}
          disabled={isRuleFixed}
          onValue={count => onDraft({ ...draft, count })}
          error={problems.kindCount}
        />
      )}
    </div>
  )
}
