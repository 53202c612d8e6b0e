import { Download } from 'lucide-react'
import { useState } from 'react'
import { mailingFile } from '#shared/customers/mailing-file'
import type { ReportFilter } from '#shared/reports/contract'
import { terminal } from '../../../transport'
import { saveFile } from '../../../ui/documents'
import { FailureCallout } from '../../../ui/failure-callout'
import { KeyedButton } from '../../../ui/keyed-button'
import { format } from '../../../ui/text'
import { visitorsText } from '../../../ui/text/later'
import { useAction } from '../../../ui/use-action'
import { useHouseMoment } from '../use-house'
import { rowsOf } from '../use-reports'

const text = visitorsText.mailing

/** Saves those of a list who have said yes: to the list's consent, or else to the newsletter. */
export function Mailing({ filter, total }: { filter: ReportFilter; total: number }) {
  const purpose = filter.consent ?? 'newsletter'
  const { day } = useHouseMoment()
  const [outcome, setOutcome] = useState<string>()
  const { state, busy, run } = useAction(async () => {
    const [page] = await terminal.reports.read([{ names: ['customers'], filter }])
    const listed = rowsOf(page, 'customers').map(([username]) => String(username))
    const { recipients } = await terminal.customerRecords.consenting({ purpose })
    const { csv, count } = mailingFile({ listed, consenting: recipients, purpose }, format)
    if (count > 0) saveFile(csv, `${text.fileName[purpose]}-${day}.csv`)
    setOutcome(count > 0 ? text.saved(count, listed.length) : text.nobody)
  })
  return (
    <>
      <div className="flex shrink-0 items-center justify-between gap-3 print:hidden">
        <p role="status" className="text-ink-soft">
          {outcome ?? text.onlyYes(total)}
        </p>
        <KeyedButton
          kind="primary"
          keys="Alt+S"
          icon={<Download size={16} aria-hidden />}
          busy={busy}
          onPress={() => void run()}
        >
          {text.save[purpose]}
        </KeyedButton>
      </div>
      <FailureCallout state={state} />
    </>
  )
}
