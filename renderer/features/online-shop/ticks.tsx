import { CheckBox } from '../../ui/check-box'

export type Options = readonly { value: string; label: string }[]

interface TicksProps {
  label: string
  hint: string
  options: Options
  ticked: readonly string[]
  onTick(value: string, isTicked: boolean): void
}

export const withMember = (list: readonly string[], value: string, isMember: boolean): string[] => [
  ...list.filter(other => other !== value),
  ...(isMember ? [value] : []),
]

/** A group of checkboxes across a two-column form. */
export function Ticks({ label, hint, options, ticked, onTick }: TicksProps) {
  return (
    <fieldset className="col-span-2">
      <legend className="text-label">{label}</legend>
      <div className="flex max-h-40 flex-wrap gap-x-5 overflow-y-auto">
        {options.map(({ value, label }) => (
          <CheckBox
            key={value}
            label={label}
            checked={ticked.includes(value)}
            onChecked={is => onTick(value, is)}
          />
        ))}
      </div>
      <p className="text-ink-faint text-meta">{hint}</p>
    </fieldset>
  )
}
