import { useEffect, useState } from 'react'
import type { ListedPrinters } from '#shared/paper/contract'
import { terminal } from '../../../transport'
import { Select } from '../../../ui/select'
import { systemPrinterText as text } from '../../../ui/text/later'
import { useAction } from '../../../ui/use-action'
import type { PrinterFieldsProps } from './draft'

/** Fetches the till's installed printers on mount and on each `run`. */
export function useListedPrinters() {
  const [listed, setListed] = useState<ListedPrinters>()
  const { state, busy, run } = useAction(async () => setListed(await terminal.paper.systemPrinters({})))
  useEffect(() => void run(), [run])
  return { listed, state, busy, run }
}

/** A selected printer that is no longer installed stays in the list, marked as missing. */
export function PrinterSelect(
  props: Omit<PrinterFieldsProps, 'system'> &
    Pick<ListedPrinters, 'printers'> & { field: 'name' | 'receiptsName' | 'queue' },
) {
  const { field, draft, problems, set, printers } = props
  const chosen = draft[field]
  const options = (printers ?? []).map(({ name, label }) => ({
    value: name,
    // Two printers of the same model have the same label, so add the name.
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

export const Problem = ({ children }: { children: string }) => (
  <p role="alert" className="text-danger text-meta">
    {children}
  </p>
)
