import { Callout } from '../../../ui/banner'
import { Button } from '../../../ui/button'
import { FailureCallout } from '../../../ui/failure-callout'
import { TextField } from '../../../ui/field'
import { Select } from '../../../ui/select'
import { settingsText, systemPrinterText } from '../../../ui/text/later'
import { AddressFields } from '../../settings/parts/address-fields'
import { type PrinterFieldsProps, rollKindOf } from './draft'
import { PrinterSelect, useListedPrinters } from './printer-select'

const text = settingsText.printer
const widths = (['80', '80/48', '80/42', '58'] as const).map(value => ({ value, label: text.widths[value] }))

/** The paper and address fields for the roll printer that the till drives directly, if it has one. */
export function RollFields({
  draft,
  problems,
  set,
  system,
  model,
}: PrinterFieldsProps & { model: string | undefined }) {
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
      {kind === 'network' && <AddressFields hint={text.hostHint} {...{ draft, problems, set }} />}
      {kind === 'queue' && <QueueFields {...{ draft, problems, set, system }} />}
      {kind === 'device' && (
        <TextField
          label={systemPrinterText.on[system].path}
          name="path"
          value={draft.path}
          onValue={path => set({ path })}
          error={problems.path}
          hint={systemPrinterText.on[system].pathHint}
          spellCheck={false}
        />
      )}
    </>
  )
}

function QueueFields({ system, ...fields }: PrinterFieldsProps) {
  const { listed, state, busy, run } = useListedPrinters()
  return (
    <>
      <PrinterSelect field="queue" printers={listed?.queues} {...fields} />
      <div className="flex items-start pt-5.5">
        <Button busy={busy} onClick={() => void run()}>
          {systemPrinterText.again}
        </Button>
      </div>
      <div className="col-span-2">
        <FailureCallout state={state} />
        {listed && !listed.queues?.length ? (
          <Callout tone="warn" title={systemPrinterText.none}>
            {systemPrinterText.on[system].install}
          </Callout>
        ) : (
          <p className="text-ink-soft text-meta">{systemPrinterText.queueHint}</p>
        )}
      </div>
    </>
  )
}
