import { TextField } from '../../../ui/field'
import { Select } from '../../../ui/select'
import { settingsText } from '../../../ui/text/later'
import { AddressFields } from '../../settings/parts/address-fields'
import { type FieldsProps, rollKindOf } from './draft'

const text = settingsText.printer
const widths = (['80', '80/48', '80/42', '58'] as const).map(value => ({ value, label: text.widths[value] }))

/** The paper and the address of the roll printer that the till drives itself, if it has one. */
export function RollFields({ draft, problems, set, model }: FieldsProps & { model: string | undefined }) {
  const kind = rollKindOf(draft)
  if (!kind) return null
  return (
    <>
      <div className="grid content-start gap-1">
        <Select label={text.width} value={draft.width} options={widths} onValue={width => set({ width })} />
        {draft.width === '80' && (
          <p className="text-ink-soft text-meta">{model ? text.model(model) : text.widthHint}</p>
        )}
      </div>
      {kind === 'network' ? (
        <AddressFields hint={text.hostHint} {...{ draft, problems, set }} />
      ) : (
        <TextField
          label={text.path}
          name="path"
          value={draft.path}
          onValue={path => set({ path })}
          error={problems.path}
          hint={text.pathHint}
          spellCheck={false}
        />
      )}
    </>
  )
}
