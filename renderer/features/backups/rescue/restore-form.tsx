import { type FormEvent, useEffect, useState } from 'react'
import { backupFolder } from '#shared/backups/backups'
import type { Backup } from '#shared/backups/contract'
import { useTimeZone } from '../../../stores/terminal'
import { terminal } from '../../../transport'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { dayAndTime } from '../../../ui/dates'
import { FailureCallout } from '../../../ui/failure-callout'
import { TextField } from '../../../ui/field'
import { Select } from '../../../ui/select'
import { rescueText } from '../../../ui/text/later'
import { useAction } from '../../../ui/use-action'
import { useLatest } from '../../../ui/use-latest'

const text = rescueText.restore

const look = (folder?: string) => terminal.rescue.backups({ folder })

/** Chooses a folder, and the backup in it to rebuild the nodes from. */
export function RestoreForm({ number }: { number: number }) {
  const { state, answer, run } = useLatest(look)
  useEffect(() => void run(), [run])
  const [typed, setTyped] = useState<string>()
  const [isWrong, setIsWrong] = useState(false)
  function submit(event: FormEvent) {
    event.preventDefault()
    const folder = (typed ?? '').trim()
    const isFolder = backupFolder.safeParse(folder).success
    setIsWrong(!isFolder)
    if (isFolder) void run(folder)
  }
  return (
    <Card title={text.title(number)}>
      <div className="grid gap-3 p-4">
        <p className="text-ink-soft">{text.about}</p>
        <form
          onSubmit={submit}
          noValidate
          autoComplete="off"
          className="grid grid-cols-[minmax(0,1fr)_auto] items-start gap-2"
        >
          <TextField
            label={text.folder}
            name="folder"
            value={typed ?? answer?.folder ?? ''}
            onValue={setTyped}
            error={isWrong ? text.wrong : undefined}
            spellCheck={false}
          />
          <Button
            type="submit"
            className="mt-5.5"
            busy={state.status === 'busy'}
            disabled={typed === undefined}
          >
            {text.look}
          </Button>
        </form>
        <FailureCallout state={state} />
        {answer && state.status === 'idle' ? (
          <Choice key={answer.folder} {...answer} />
        ) : (
          state.status === 'busy' && <p className="text-ink-soft">{text.looking}</p>
        )}
      </div>
    </Card>
  )
}

function Choice({ folder, backups }: { folder: string; backups: (Backup & { later: number })[] }) {
  const timeZone = useTimeZone()
  const [opened] = useState(Date.now)
  const [chosen, setChosen] = useState(backups[0]?.name)
  const { state, busy, run } = useAction(
    async (name: string) => void (await terminal.rescue.restore({ folder, name })),
  )
  if (chosen === undefined) return <p>{text.none}</p>
  const options = backups.map(backup => ({
    value: backup.name,
    label: text.option(dayAndTime(backup.takenAt, opened, timeZone), backup),
  }))
  const later = backups.find(({ name }) => name === chosen)?.later ?? 0
  return (
    <>
      <Select label={text.backup} value={chosen} options={options} onValue={setChosen} disabled={busy} />

      {later > 0 && <p className="text-ink-soft">{text.later(later)}</p>}
      <Button kind="danger" className="justify-self-start" busy={busy} onClick={() => void run(chosen)}>
        {text.go}
      </Button>
      {busy && <p role="status">{text.busy}</p>}
      <FailureCallout state={state} />
    </>
  )
}
