import { useState } from 'react'
import { testTicketCode } from '#shared/contract/paper'
import { Callout } from '../../../ui/banner'
import { Card } from '../../../ui/card'
import { TextField } from '../../../ui/field'
import { setupText } from '../../../ui/text/later'

const text = setupText.scanner

/** The code's first word is the same on every Latin keyboard. */
function verdictOn(code: string): keyof typeof text.heard {
  if (code === testTicketCode) return 'right'
  return code.toUpperCase().includes(testTicketCode.split('-')[0] ?? '') ? 'layout' : 'other'
}

export function ScannerStep() {
  const [typed, setTyped] = useState('')
  const [verdict, setVerdict] = useState<keyof typeof text.heard>()
  return (
    <Card title={setupText.steps.scanner}>
      <form
        className="grid gap-3 p-4"
        onSubmit={event => {
          event.preventDefault()
          if (typed !== '') setVerdict(verdictOn(typed))
          setTyped('')
        }}
      >
        <TextField
          label={text.field}
          hint={text.hint}
          value={typed}
          onValue={setTyped}
          autoComplete="off"
          data-takes-scans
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
