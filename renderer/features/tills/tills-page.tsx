import { type FormEvent, useState } from 'react'
import type { InvitationsState } from '#shared/tills/invitations-contract'
import type { UpdatesState } from '#shared/tills/updates-contract'
import { useComputers } from '../../stores/computers'
import { useInvitations, useUpdates } from '../../stores/shown-states'
import { useIsEnabled, useTimeZone } from '../../stores/terminal'
import { terminal } from '../../transport'
import { Callout } from '../../ui/banner'
import { Button } from '../../ui/button'
import { Card } from '../../ui/card'
import { CopyButton } from '../../ui/copy-button'
import { timeOfDay } from '../../ui/dates'
import { FailureCallout } from '../../ui/failure-callout'
import { Page } from '../../ui/page'
import { PathField } from '../../ui/path-field'
import { appText } from '../../ui/text'
import { tillsText as text, updatesText } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'
import { InviteCard } from '../computers/invite-card'
import { VotesQuestion } from '../computers/votes-question'
import { TillRow } from './till-row'

const raise = async () => void (await terminal.settings.raiseFormatVersion({}))

/** Lists every till in the cluster. Admins invite tills and revoke their access here. */
export function TillsPage() {
  const now = useInvitations()
  const updates = useUpdates()
  const asksForVotes = useComputers(({ topology }) => topology?.asksForVotes && topology.canSell)
  return (
    <Page title={text.title} intro={text.intro}>
      {asksForVotes && <VotesQuestion />}
      {now && (
        <div className="grid min-h-0 grow grid-cols-[minmax(0,1fr)_--spacing(90)] items-start gap-2.5">
          <Card title={text.list} className="max-h-full min-h-0">
            {/* biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reachable by keyboard */}
            <ul aria-label={text.list} tabIndex={0} className="min-h-0 overflow-auto">
              {now.tills.map(till => (
                <TillRow key={till.terminalId ?? till.invited?.id} till={till} addresses={now.addresses} />
              ))}
            </ul>
          </Card>
          <div className="grid max-h-full gap-2.5 overflow-auto">
            <InviteCard state={now} />
            {updates && <UpdatesCard state={updates} />}
            <FormatVersionCard state={now} />
            {now.anotherTill && <AnotherTillCard command={now.anotherTill} />}
          </div>
        </div>
      )}
    </Page>
  )
}

/** Shows the command that starts another till on this computer. */
function AnotherTillCard({ command }: { command: string }) {
  return (
    <Card title={text.anotherTill.title}>
      <div className="grid gap-3 p-4">
        <p className="text-ink-soft">{text.anotherTill.intro}</p>
        <div className="flex items-start gap-2 rounded-control bg-sunken p-3">
          <code className="min-w-0 grow select-all wrap-anywhere font-mono text-meta">{command}</code>
          <CopyButton text={command} label={text.anotherTill.copy} done={text.anotherTill.copied} />
        </div>
        <p className="text-ink-soft">{text.anotherTill.folder}</p>
      </div>
    </Card>
  )
}

/** Shows where this till checks for updates, and the latest result. */
function UpdatesCard({ state }: { state: UpdatesState }) {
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
    <Card title={updatesText.title}>
      <form onSubmit={submit} noValidate className="grid gap-3 p-4">
        {newer && (
          <Callout tone="ok" title={appText.newerVersion(newer.version)}>
            {newer.canInstall ? updatesText.restarts : updatesText.byHand}
          </Callout>
        )}
        {problem && (
          <Callout tone="warn" title={updatesText.problems[problem].what}>
            {updatesText.problems[problem].next}
          </Callout>
        )}
        {lookedAt && !newer && !problem && (
          <p role="status" className="text-ink-soft">
            {updatesText.newest(version, timeOfDay(lookedAt, timeZone))}
          </p>
        )}
        <PathField
          kind="folder"
          label={updatesText.source}
          name="source"
          value={typed}
          onValue={setTyped}
          hint={updatesText.sourceHint}
        />
        <FailureCallout state={look.state.status === 'failed' ? look.state : install.state} />
        <div className="flex flex-wrap gap-2">
          <Button type="submit" busy={look.busy} disabled={isInstalling}>
            {updatesText.look}
          </Button>
          {newer?.canInstall && (
            <Button kind="primary" busy={isInstalling} onClick={() => void install.run()}>
              {updatesText.install}
            </Button>
          )}
        </div>
      </form>
    </Card>
  )
}

/** Upgrades the data format version once every till is updated. Hidden if no upgrade is pending. */
function FormatVersionCard({ state: { level, tills } }: { state: InvitationsState }) {
  const [isAsking, setAsking] = useState(false)
  const { state, busy, run } = useAction(raise)
  const { house: venue, release, olderTills } = level
  const stopped = tills.filter(till => !till.running).map(till => till.terminalId ?? till.computer)
  const mayRise = venue < release && olderTills.length === 0
  const isSwitchedOn = useIsEnabled()
  if (isSwitchedOn && venue <= release && !isAsking) return null
  return (
    <Card title={text.level.title}>
      <div className="grid justify-items-start gap-3 p-4">
        <p role="status" className="text-ink-soft">
          {venue < release ? text.level.below : venue > release ? text.level.above : text.level.reached}
        </p>
        {olderTills.length > 0 && <p>{text.level.older(olderTills)}</p>}
        {mayRise && !isAsking && <Button onClick={() => setAsking(true)}>{text.level.ask}</Button>}
        {mayRise && isAsking && (
          <>
            <p>
              {text.level.warning} {stopped.length > 0 && text.level.stopped(stopped)}
            </p>
            <FailureCallout state={state} />
            <div className="flex gap-2">
              <Button kind="primary" busy={busy} onClick={() => run()}>
                {text.level.confirm}
              </Button>
              <Button kind="quiet" autoFocus onClick={() => setAsking(false)}>
                {text.cancel}
              </Button>
            </div>
          </>
        )}
      </div>
    </Card>
  )
}
