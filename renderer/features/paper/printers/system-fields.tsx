import { Callout } from '../../../ui/banner'
import { Button } from '../../../ui/button'
import { FailureCallout } from '../../../ui/failure-callout'
import { NumberField } from '../../../ui/number-field'
import { Select } from '../../../ui/select'
import { systemPrinterText as text } from '../../../ui/text/later'
import type { PrinterDraft, PrinterFieldsProps } from './draft'
import { paperFrom, receiptPaperOptions, ticketPaperOptions } from './papers'
import { PrinterSelect, Problem, useListedPrinters } from './printer-select'

const destinations = ['same', 'system', 'queue', 'network', 'device', 'none'] as const

/** The fields for the system ticket printer, its paper and the receipt destination. */
export function SystemFields({ draft, problems, set, system }: PrinterFieldsProps) {
  const { listed, state, busy, run } = useListedPrinters()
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
              {text.on[system].install}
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
          options={destinations
            .filter(value => value !== 'same' || !isStock)
            .map(value => ({
              value,
              label: value === 'device' ? text.on[system].destination : text.destinations[value],
            }))}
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
