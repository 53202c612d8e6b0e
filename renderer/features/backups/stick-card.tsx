import { type FormEvent, useState } from 'react'
import type { BackupsState } from '#shared/backups/contract'
import { terminal } from '../../transport'
import { Callout } from '../../ui/banner'
import { Button } from '../../ui/button'
import { Card } from '../../ui/card'
import { FailureCallout } from '../../ui/failure-callout'
import { PathField } from '../../ui/path-field'
import { backupsText } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'
import { DriveList, useDrives } from './drive-list'
import { useWhen } from './guide/use-when'

const text = backupsText.stick

/** Writes an off-site backup to a USB drive, and shows the key that unlocks it. */
export function StickCard({ stick }: Pick<BackupsState, 'stick'>) {
  const [typed, setTyped] = useState<string>()
  const [isWritten, setIsWritten] = useState(false)
  const write = useAction(async (folder: string) => {
    setIsWritten(false)
    await terminal.backups.toStick({ folder })
    setIsWritten(true)
  })
  const when = useWhen()
  const drives = useDrives()
  const onlyDrive = Array.isArray(drives) && drives.length === 1 ? drives[0] : undefined
  const shown = typed ?? stick?.last?.folder ?? onlyDrive?.path ?? ''
  function submit(event: FormEvent) {
    event.preventDefault()
    setTyped(shown)
    void write.run(shown)
  }
  return (
    <Card title={text.title}>
      <form onSubmit={submit} noValidate autoComplete="off" className="grid gap-3 p-4">
        <p>{stick?.last ? text.last(when(stick.last.at)) : text.about}</p>
        {drives && <DriveList drives={drives} chosen={shown} onChoose={setTyped} />}
        <PathField kind="folder" label={text.field} value={shown} onValue={setTyped} hint={text.hint} />
        <Button type="submit" busy={write.busy}>
          {text.write}
        </Button>
        <FailureCallout state={write.state} />
        {isWritten && <Callout tone="ok" title={text.written} />}
        {stick && (
          <div>
            <h3 className="text-label">{text.key}</h3>
            <p className="figures select-text py-1 text-label">{stick.stickKey}</p>
            <p className="text-ink-soft">{text.keepKey}</p>
          </div>
        )}
      </form>
    </Card>
  )
}
