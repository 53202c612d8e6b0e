import { type FormEvent, useState } from 'react'
import type { RestorePreview } from '#shared/backups/restoring'
import { newId } from '#shared/base/ids'
import { setRestoreGuide } from '../../../stores/restore-guide'
import { terminal } from '../../../transport'
import { Callout } from '../../../ui/banner'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { CheckBox } from '../../../ui/check-box'
import { FailureCallout } from '../../../ui/failure-callout'
import { TextField } from '../../../ui/field'
import { Spinner } from '../../../ui/spinner'
import { backupsText, restoreText } from '../../../ui/text/later'
import { useAction } from '../../../ui/use-action'
import { useRead } from '../../../ui/use-latest'
import { useBackupTest } from '../use-backup-test'
import { Frame } from './frame'
import { LacksCard } from './lacks-card'
import { useWhen } from './use-when'

const text = restoreText.preview

interface BackupToPreview {
  folder: string
  name: string
}

export function PreviewStep(chosen: BackupToPreview) {
  const { state, answer } = useRead(() => terminal.rescue.preview(chosen))
  const when = useWhen()
  const test = useBackupTest()
  return (
    <Frame stage="preview">
      <div className="flex items-center justify-between gap-4">
        <p role="status" className="flex items-center gap-2 text-panel">
          {answer && text.backup(answer.houseName, answer.orders, answer.lastAt && when(answer.lastAt))}
          {state.status === 'busy' && (
            <>
              <Spinner /> {text.looking}
            </>
          )}
        </p>
        {answer && (
          <Button className="ml-auto shrink-0" busy={test.busy} onClick={() => void test.run(chosen)}>
            {backupsText.list.testThis}
          </Button>
        )}
        <Button kind="quiet" className="shrink-0" onClick={() => setRestoreGuide({ folder: chosen.folder })}>
          {restoreText.another}
        </Button>
      </div>
      <FailureCallout state={state} />
      <FailureCallout state={test.state} />
      {answer?.runningOn && answer.runningOn.length > 0 && (
        <Callout tone="danger" title={text.running(answer.runningOn)}>
          {text.runningMore}
        </Callout>
      )}
      {answer?.replaces && (
        <Callout tone="danger" title={text.foreign(answer.houseName)}>
          {text.foreignMore(answer.replaces.houseName)}
        </Callout>
      )}
      {answer && answer.violations > 0 && (
        <Callout tone="warn" title={text.faulty(answer.violations)}>
          {text.faultyMore}
        </Callout>
      )}
      {answer && answer.knownFrom !== 'house' && <NewerBackups {...chosen} />}
      {answer?.aside && answer.aside.length > 0 && (
        <Callout tone="warn" title={text.aside(answer.aside.length)}>
          {text.asideMore(answer.aside)}
        </Callout>
      )}
      {answer && (
        <div className="grid grid-cols-[minmax(0,1fr)_--spacing(80)] items-start gap-4">
          <LacksCard {...answer} />
          <Confirm chosen={chosen} preview={answer} />
        </div>
      )}
    </Frame>
  )
}

/**
 * Warns that a newer backup exists. While the venue is down, there is no guarantee that a journal covers everything in
 * that backup.
 */
function NewerBackups({ folder, name }: BackupToPreview) {
  const { answer } = useRead(() => terminal.rescue.backups({ folder }))
  const when = useWhen()
  const own = answer?.backups.find(one => one.name === name)
  const newest = answer?.backups.find(one => one.ownerId === own?.ownerId && !one.found?.violations)
  if (!own || !newest || newest.takenAt <= own.takenAt) return null
  return (
    <Callout tone="warn" title={text.newer(when(newest.takenAt))}>
      {text.newerMore}
    </Callout>
  )
}

function Confirm({ chosen, preview }: { chosen: BackupToPreview; preview: RestorePreview }) {
  const [typed, setTyped] = useState('')
  const [evenIfRunning, setEvenIfRunning] = useState(false)
  const isRunning = Boolean(preview.runningOn?.length)
  const restore = useAction(async () => {
    const wanted = { ...chosen, restoreId: newId() }
    await terminal.rescue.restore({ ...wanted, evenIfRunning })
    setRestoreGuide(wanted)
  })
  const isConfirmed = typed.trim().toLowerCase() === text.word && (evenIfRunning || !isRunning)
  function submit(event: FormEvent) {
    event.preventDefault()
    if (isConfirmed) void restore.run()
  }
  return (
    <Card title={text.before}>
      <form onSubmit={submit} noValidate autoComplete="off" className="grid gap-3 p-4">
        <ul className="grid list-disc gap-1.5 pl-4 text-ink-soft">
          {preview.knownFrom !== 'nothing' && <li>{text.noUndo[preview.comesBack]}</li>}
          <li>{preview.knownFrom === 'house' ? text.stands : text.oneComputer}</li>
          {!preview.aside && !preview.replaces && <li>{text.asideUnknown}</li>}
          <li>{text.wayBack}</li>
        </ul>
        {isRunning && (
          <CheckBox label={text.evenIfRunning} checked={evenIfRunning} onChecked={setEvenIfRunning} />
        )}
        <TextField label={text.confirm(text.word)} value={typed} onValue={setTyped} spellCheck={false} />
        <FailureCallout state={restore.state} />
        <Button type="submit" kind="danger" disabled={!isConfirmed} busy={restore.busy}>
          {preview.replaces ? text.goForeign : text.go}
        </Button>
        {restore.busy && <p role="status">{restoreText.progress.about}</p>}
      </form>
    </Card>
  )
}
