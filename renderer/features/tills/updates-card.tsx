import { type FormEvent, useState } from 'react'
import type { UpdatesState } from '#shared/tills/updates-contract'
import { useTimeZone } from '../../stores/terminal'
import { terminal } from '../../transport'
import { Callout } from '../../ui/banner'
import { Button } from '../../ui/button'
import { Card } from '../../ui/card'
import { timeOfDay } from '../../ui/dates'
import { FailureCallout } from '../../ui/failure-callout'
import { PathField } from '../../ui/path-field'
import { appText } from '../../ui/text'
import { updatesText as text } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'

/** Shows where this till checks for updates, and the latest result. */
export function UpdatesCard({ state }: { state: UpdatesState }) {
  const { version, newer, problem, lookedAt, isInstalling = false } = state
  const [typed, setTyped] = useState(state.source ?? '')
  const source = typed.trim() || null
  const timeZone = useTimeZone()
  const look = useAction(async () => void (await terminal.updates.lookIn({ source })))
  const install = useAction(async () => void (await terminal.updates.install({})))
  function submit(event: FormEvent) {
    event.preventDefault()
    void look.run()
  }
  return (
    <Card title={text.title}>
      <form onSubmit={submit} noValidate className="grid gap-3 p-4">
        {newer && (
          <Callout tone="ok" title={appText.newerVersion(newer.version)}>
            {newer.canInstall ? text.restarts : text.byHand}
          </Callout>
        )}
        {problem && (
          <Callout tone="warn" title={text.problems[problem].what}>
            {text.problems[problem].next}
          </Callout>
        )}
        {lookedAt && !newer && !problem && (
          <p role="status" className="text-ink-soft">
            {text.newest(version, timeOfDay(lookedAt, timeZone))}
          </p>
        )}
        <PathField
          kind="folder"
          label={text.source}
          name="source"
          value={typed}
          onValue={setTyped}
          hint={text.sourceHint}
        />
        <FailureCallout state={look.state.status === 'failed' ? look.state : install.state} />
        <div className="flex flex-wrap gap-2">
          <Button type="submit" busy={look.busy} disabled={isInstalling}>
            {text.look}
          </Button>
          {newer?.canInstall && (
            <Button kind="primary" busy={isInstalling} onClick={() => void install.run()}>
              {text.install}
            </Button>
          )}
        </div>
      </form>
    </Card>
  )
}
