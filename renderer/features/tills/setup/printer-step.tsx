import { useState } from 'react'
import { newId } from '#shared/base/ids'
import { usePaper } from '../../../stores/paper'
import { terminal } from '../../../transport'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { showDocument } from '../../../ui/documents'
import { FailureCallout } from '../../../ui/failure-callout'
import { setupText, systemPrinterText } from '../../../ui/text/later'
import { useAction } from '../../../ui/use-action'
import { PrinterCard } from '../../paper/printer-card'
import { portOf, testOutcome } from '../../paper/printer-trouble'

const text = setupText.tryOut

async function printTicket(): Promise<string | undefined> {
  const { base64 } = await terminal.paper.testTicket({})
  if (base64) showDocument({ fileName: 'test.pdf', base64 })
  return base64 ? undefined : text.printed
}

async function openDrawer(): Promise<string> {
  const { outcome } = await terminal.paper.openDrawer({ operationId: newId(), reason: text.reason })
  if (outcome !== 'shut') return text.opened
  const paper = usePaper.getState()
  return paper.known && portOf(paper.printer)
    ? `${text.notOpened} ${systemPrinterText.on[paper.printer.system].findPort}`
    : text.notOpened
}

export function PrinterStep() {
  const hasPrinter = usePaper(
    paper => paper.known && !['none', 'needs-desktop'].includes(paper.printer.state),
  )
  const hasDrawer = usePaper(paper => paper.known && paper.printer.settings !== undefined)
  // Printer problems are reported by the card above.
  const ticket = usePaper(paper => paper.known && testOutcome(paper.printer.state))
  const [outcome, setOutcome] = useState<string>()
  const { state, busy, run } = useAction(async (test: () => Promise<string | undefined>) =>
    setOutcome(await test()),
  )
  const said =
    outcome !== text.printed || ticket === 'sent' ? outcome : ticket && systemPrinterText.notPrinted
  return (
    <>
      <PrinterCard isAboveTestTicket />
      <Card title={text.title}>
        <div className="grid gap-3 p-4">
          <div className="flex flex-wrap gap-2">
            <Button disabled={busy} onClick={() => void run(printTicket)}>
              {hasPrinter ? text.ticket : text.ticketAsPdf}
            </Button>
            <Button disabled={busy || !hasDrawer} onClick={() => void run(openDrawer)}>
              {text.drawer}
            </Button>
          </div>
          {said && (
            <p role="status" className="text-ink-soft">
              {said}
            </p>
          )}
          <FailureCallout state={state} />
        </div>
      </Card>
    </>
  )
}
