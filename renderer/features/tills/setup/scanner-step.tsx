import { useState } from 'react'
import { isTestTicket, testTicketCode } from '#shared/codes/ticket-code'
import { Callout } from '../../../ui/banner'
import { Card } from '../../../ui/card'
import { TextField } from '../../../ui/field'
import { setupText } from '../../../ui/text/later'

const text = setupText.scanner
type ScannerTestResult = keyof typeof text.heard

/** The code's first word is the same on every Latin keyboard. */
function verdictOn(code: string): ScannerTestResult {
  if (isTestTicket(code)) return 'right'
  return code.toUpperCase().includes(testTicketCode.split('-')[0] ?? '') ? 'layout' : 'other'
}

export function ScannerStep() {
  const [typed, setTyped] = useState('')
  const [verdict, setVerdict] = useState<ScannerTestResult>()
  const conclude = (heard: ScannerTestResult) => {
    setVerdict(heard)
    setTyped('')
  }
  return (
    <Card title={setupText.steps.scanner}>
      <form
        className="grid gap-3 p-4"
        onSubmit={event => {
          event.preventDefault()
          if (typed !== '') conclude(verdictOn(typed))
        }}
      >
        <TextField
          label={text.field}
          hint={text.hint}
          value={typed}
          onValue={setTyped}
          autoComplete="off"
          onKeyDown={event => {
            // After a scan, the page dispatches a synthetic Enter. A real Enter means the keys arrived too slowly to be
            // detected as a scan.
            if (event.key !== 'Enter' || !event.isTrusted || typed === '') return
            event.preventDefault()
            conclude('slow')
          }}
          data-takes-scans="test"
          data-scan-enters
        />
        {verdict && (
          <Callout tone={verdict === 'right' ? 'ok' : 'warn'} title={text.heard[verdict].what}>
            {text.heard[verdict].next}
          </Callout>
        )}
      </form>
    </Card>
  )
}
