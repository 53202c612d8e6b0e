import { useState } from 'react'
import type { DateDoubt } from '#shared/base/date-doubt'
import { newId } from '#shared/base/ids'
import type { TerminalStatus } from '#shared/base/system-contract'
import { mayCall } from '#shared/users/roles'
import { useUser } from '../../../stores/session'
import { useTerminal, useTimeZone } from '../../../stores/terminal'
import { terminal } from '../../../transport'
import { Banner } from '../../../ui/banner'
import { Button } from '../../../ui/button'
import { dayAndYear, fullMoment } from '../../../ui/dates'
import { FailureCallout } from '../../../ui/failure-callout'
import { appText } from '../../../ui/text'
import { healthText } from '../../../ui/text/later'
import { useAction } from '../../../ui/use-action'

const text = healthText.date

/** Shows every member of staff the date that is in doubt and what to do, and lets an admin confirm it. */
export function DateBanner({ doubt, status }: { doubt: DateDoubt; status: TerminalStatus }) {
  const timeZone = useTimeZone()
  const ownId = useTerminal(state => state.welcome?.terminalId)
  const shown = fullMoment(doubt.shownAt, timeZone)
  // The key withdraws an open question when the clock is set to another day.
  if (doubt.why !== 'disagree') return <Unconfirmed key={dayAndYear(doubt.shownAt, timeZone)} {...doubt} />
  const [worst] = [...status.clockDeviations].sort((a, b) => Math.abs(b.aheadMs) - Math.abs(a.aheadMs))
  if (!worst) return null
  const { wrong, differ } = healthText.clocks
  const { terminalId, aheadMs, isSure } = worst
  const title =
    terminalId === ownId ? appText.clocks.own(aheadMs) : (isSure ? wrong : differ)(terminalId, aheadMs)
  return (
    <Banner tone="warn" title={title}>
      {text.uses(shown)} {isSure ? text.correctThat : text.correctEither} {text.paused}
    </Banner>
  )
}

function Unconfirmed({ why, shownAt, trustedAt = shownAt }: DateDoubt) {
  const timeZone = useTimeZone()
  const isAdmin = mayCall('admin', useUser()?.role)
  const [isAsking, setIsAsking] = useState(false)
  const { state, busy, run } = useAction(
    async () => void (await terminal.settings.confirmDate({ operationId: newId(), shownAt })),
  )
  const offsetMs = useTerminal(state => state.status?.clockOffsetMs)
  const title = text.question(fullMoment(shownAt, timeZone))
  // The first button keeps its place and the focus, so a double click or a second Enter only cancels.
  const actions = isAdmin && (
    <>
      {isAsking && (
        <Button busy={busy} onClick={() => void run()}>
          {text.confirmDay(dayAndYear(shownAt, timeZone))}
        </Button>
      )}
      <Button onClick={() => setIsAsking(!isAsking)}>{isAsking ? text.cancel : text.confirm}</Button>
    </>
  )
  const cause = why === 'jump' ? text.jumped : text.lastUsed(dayAndYear(trustedAt, timeZone))
  const inUse = offsetMs
    ? text.uses(fullMoment(new Date(Date.parse(shownAt) + offsetMs).toISOString(), timeZone))
    : text.inUse
  return (
    <Banner tone="warn" title={title} actions={actions}>
      {isAdmin && isAsking ? text.consequence : `${cause} ${isAdmin ? text.adminNext : text.next} ${inUse}`}
      <FailureCallout state={state} />
    </Banner>
  )
}
