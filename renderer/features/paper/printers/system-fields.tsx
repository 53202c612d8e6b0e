import { useEffect, useState } from 'react'
import type { ListedPrinters } from '#shared/paper/contract'
import { terminal } from '../../../transport'
import { Callout } from '../../../ui/banner'
import { Button } from '../../../ui/button'
import { FailureCallout } from '../../../ui/failure-callout'
import { NumberField } from '../../../ui/number-field'
import { Select } from '../../../ui/select'
import { systemPrinterText as text } from '../../../ui/text/later'
import { useAction } from '../../../ui/use-action'
import type { FieldsProps, PrinterDraft } from './draft'
import { paperFrom, receiptPaperOptions, ticketPaperOptions } from './papers'

const destinations = (['same', 'system', 'network', 'device', 'none'] as const).map(value => ({
  value,
  label: text.destinations[value],
}))

/** The system's printer for tickets with its paper, and where receipts go. */
export function SystemFields({ draft, problems, set }: FieldsProps) {
  const [listed, setListed] = useState<ListedPrinters>()
  const { state, busy, run } = useAction(async () => setListed(await terminal.paper.systemPrinters({})))
  useEffect(() => void run(), [run])
  const printers = listed?.printers
  if (listed && !printers)
    return (
      <div className="col-span-2">
        <Callout tone="warn" title={text.needsDesktop}>
          {draft.name ? text.waitsForDesktop(draft.name) : text.orRollPrinter}
        </Callout>
        {problems.name && <Problem>{text.chooseOther}</Problem>}
      </div>
    )
  const isStock = paperFrom(draft).kind === 'stock'
  const setPaper = (paper: PrinterDraft['paper']) => {
    const losesReceipts = draft.receiptsOn === 'same' && paperFrom({ ...draft, paper }).kind === 'stock'
    set({ paper, ...(losesReceipts && { receiptsOn: 'system' }) })
  }
  return (
    <>
      <div className="flex items-end">
        <Button busy={busy} onClick={() => void run()}>
          {text.again}
        </Button>
      </div>
      {(state.status === 'failed' || printers?.length === 0) && (
        <div className="col-span-2">
          <FailureCallout state={state} />
          {printers?.length === 0 && (
            <Callout tone="warn" title={text.none}>
              {text.install}
            </Callout>
          )}
        </div>
      )}
      <PrinterSelect field="name" {...{ draft, problems, set, printers }} />
      <Select label={text.paper} value={draft.paper} options={ticketPaperOptions} onValue={setPaper} />
      {draft.paper === 'other' &&
        (['stockWidth', 'stockHeight'] as const).map(name => (
          <NumberField
            key={name}
            label={text[name]}
            name={name}
            inputMode="decimal"
            value={draft[name]}
            onValue={typed => set({ [name]: typed })}
            error={problems[name]}
          />
        ))}
      <div className="col-start-1 grid content-start gap-1">
        <Select
          label={text.receiptsOn}
          value={draft.receiptsOn}
          options={destinations.filter(({ value }) => value !== 'same' || !isStock)}
          onValue={receiptsOn => set({ receiptsOn })}
        />
        {isStock && <p className="text-ink-soft text-meta">{text.notOnStock}</p>}
      </div>
      {draft.receiptsOn === 'system' && (
        <>
          <PrinterSelect field="receiptsName" {...{ draft, problems, set, printers }} />
          <Select
            label={text.receiptsPaper}
            value={draft.receiptsPaper}
            options={receiptPaperOptions}
            onValue={receiptsPaper => set({ receiptsPaper })}
          />
        </>
      )}
    </>
  )
}

/** A printer that was chosen and is no longer listed stays in the choice, and says so. */
function PrinterSelect(
  props: FieldsProps & Pick<ListedPrinters, 'printers'> & { field: 'name' | 'receiptsName' },
) {
  const { field, draft, problems, set, printers } = props
  const chosen = draft[field]
  const options = (printers ?? []).map(({ name, label }) => ({
    value: name,
    // Two printers of one model have the same label.
    label: printers?.some(other => other.label === label && other.name !== name)
      ? `${label} (${name})`
      : label,
  }))
  if (!options.some(({ value }) => value === chosen))
    options.unshift({
      value: chosen,
      label: chosen && printers ? text.gone(chosen) : chosen || text.unchosen,
    })
  return (
    <div className="col-start-1 grid content-start gap-1">
      <Select
        label={text[field]}
        name={field}
        value={chosen}
        options={options}
        onValue={name => set({ [field]: name })}
      />
      {problems[field] && <Problem>{problems[field]}</Problem>}
    </div>
  )
}

const Problem = ({ children }: { children: string }) => (
  <p role="alert" className="text-danger text-meta">
    {children}
  </p>
)
