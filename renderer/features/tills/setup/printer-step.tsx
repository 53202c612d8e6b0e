import { useState } from 'react'
import { newId } from '#shared/base/ids'
import { usePaper } from '../../../stores/paper'
import { terminal } from '../../../transport'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { showDocument } from '../../../ui/documents'
import { FailureCallout } from '../../../ui/failure-callout'
import { setupText } from '../../../ui/text/later'
import { useAction } from '../../../ui/use-action'
import { PrinterCard } from '../../paper/printer-card'

const text = setupText.tryOut

async function printTicket(): Promise<string | undefined> {
  const { base64 } = await terminal.paper.testTicket({})
  if (base64) showDocument({ fileName: 'test.pdf', base64 })
  return base64 ? undefined : text.printed
}

async function openDrawer(): Promise<string> {
  const { outcome } = await terminal.paper.openDrawer({ operationId: newId(), reason: text.reason })
  return outcome === 'shut' ? text.notOpened : text.opened
}

export function PrinterStep() {
  const hasPrinter = usePaper(
    paper => paper.known && !['none', 'needs-desktop'].includes(paper.printer.state),
  )
  const hasDrawer = usePaper(paper => paper.known && paper.printer.settings !== undefined)
  // The card above says what is wrong.
  const isInTrouble = usePaper(paper => paper.known && paper.printer.name !== undefined)
  const [outcome, setOutcome] = useState<string>()
  const { state, busy, run } = useAction(async (test: () => Promise<string | undefined>) =>
    setOutcome(await test()),
  )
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
          {outcome && !(isInTrouble && outcome === text.printed) && (
            <p role="status" className="text-ink-soft">
              {outcome}
            </p>
          )}
          <FailureCallout state={state} />
        </div>
      </Card>
    </>
  )
}
