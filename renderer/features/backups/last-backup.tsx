import { Link } from 'wouter'
import { isOfAnotherVenue } from '#shared/backups/backups'
import type { BackupsState, BackupTask } from '#shared/backups/contract'
import { useComputerName } from '../../stores/computers'
import { useTimeZone } from '../../stores/terminal'
import { terminal } from '../../transport'
import { Callout } from '../../ui/banner'
import { Button } from '../../ui/button'
import { Card } from '../../ui/card'
import { clockTime, dayAndTime } from '../../ui/dates'
import { FailureCallout } from '../../ui/failure-callout'
import { Meter } from '../../ui/meter'
import { worded } from '../../ui/text'
import { backupsText, clusterText } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'
import { useNow } from '../../ui/use-now'
import { isStillTold } from './still-told'

const text = backupsText.last
const forbidden = backupsText.problems['not-root']
const minuteMs = 60_000

/** Shows the age of the last good backup, the running task and any problem. */
export function LastBackup({ now }: { now: BackupsState }) {
  const { lastVerified, nextAt, task, problem, restored, isForbidden } = now
  const errors = now.backups.find(backup => !isOfAnotherVenue(backup, now.ownerId))?.found?.violations ?? 0
  const time = useNow(1_000)
  const timeZone = useTimeZone()
  const nameOf = useComputerName()
  const when = (instant: string) => dayAndTime(instant, time, timeZone)
  const backUp = useAction(async () => void (await terminal.backups.backUp()))
  return (
    <Card title={text.title} className="shrink-0">
      <div className="grid gap-3 p-4">
        <div className="flex items-center gap-4">
          <div className="min-w-0 grow">
            <p className="text-figure">{lastVerified ? age(time, lastVerified.takenAt) : text.never}</p>
            <p className="text-ink-soft">
              {lastVerified
                ? text.more(
                    when(lastVerified.takenAt),
                    lastVerified.bytes,
                    lastVerified.keys,
                    nameOf(lastVerified.terminalId),
                  )
                : text.neverMore}{' '}
              {nextAt ? text.next(when(nextAt)) : !isForbidden && text.notHere}
            </p>
          </div>
          {!isForbidden && (
            <Button kind="primary" busy={backUp.busy || task !== undefined} onClick={() => void backUp.run()}>
              {text.backUp}
            </Button>
          )}
        </div>
        {isForbidden && problem?.reason !== 'not-root' && (
          <Callout tone="warn" title={forbidden.what}>
            {forbidden.next}
          </Callout>
        )}
        {task && <Progress task={task} />}
        <FailureCallout state={backUp.state} />
        {problem && !task && (
          <Callout tone="danger" title={backupsText.problems[problem.reason].what}>
            <span className="block">{worded(problem.detail)}</span>
            {backupsText.problems[problem.reason].next}
          </Callout>
        )}
        {errors > 0 && !task && (
          <Callout tone="danger" title={text.hasErrors(errors)}>
            {text.whichErrors}{' '}
            <Link href="/cluster/integrity" className="underline">
              {clusterText.pages.integrity}
            </Link>
          </Callout>
        )}
        {restored && !task && !problem && isStillTold(restored.at, time) && (
          <Callout
            tone="ok"
            title={
              restored.isTakeOver
                ? backupsText.restored.takenOver(
                    when(restored.at),
                    nameOf(restored.terminalId),
                    dayAndTime(restored.takenAt, time, timeZone, clockTime),
                  )
                : backupsText.restored.what(when(restored.at), when(restored.takenAt))
            }
          >
            {restored.aside && (
              <span className="break-words">
                {backupsText.restored.aside(restored.aside, nameOf(restored.terminalId))}
              </span>
            )}
          </Callout>
        )}
      </div>
    </Card>
  )
}

function age(now: number, takenAt: string): string {
  const minutes = Math.floor((now - Date.parse(takenAt)) / minuteMs)
  return minutes < 1 ? text.now : text.ago(minutes)
}

function Progress({ task: { step, share } }: { task: BackupTask }) {
  return (
    <div className="grid gap-1.5">
      <p role="status" className="text-ink-soft">
        {backupsText.steps[step]}…
      </p>
      {share !== undefined && <Meter share={share} tone="accent" />}
    </div>
  )
}
