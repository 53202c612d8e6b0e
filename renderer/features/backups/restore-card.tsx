import { type FormEvent, useEffect, useRef, useState } from 'react'
import type { Backup, BackupLoss } from '#shared/backups/contract'
import { useTimeZone } from '../../stores/terminal'
import { terminal } from '../../transport'
import { Button } from '../../ui/button'
import { Card } from '../../ui/card'
import { dayAndTime } from '../../ui/dates'
import { FailureCallout } from '../../ui/failure-callout'
import { TextField } from '../../ui/field'
import { backupsText } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'
import { useRead } from '../../ui/use-latest'

const text = backupsText.restore

/** Shows what a restore would lose and asks for confirmation. The button that changes nothing gets the focus. */
export function RestoreCard({ backup: { name, takenAt }, onClose }: { backup: Backup; onClose(): void }) {
  const keep = useRef<HTMLButtonElement>(null)
  useEffect(() => keep.current?.focus(), [])
  const timeZone = useTimeZone()
  const [opened] = useState(Date.now)
  const [typed, setTyped] = useState('')
  const loss = useRead(() => terminal.backups.lossOf({ name }), name)
  const restore = useAction(async () => {
    await terminal.backups.restore({ name })
    onClose()
  })
  const isConfirmed = typed.trim().toLowerCase() === text.word
  function submit(event: FormEvent) {
    event.preventDefault()
    if (isConfirmed) void restore.run()
  }
  return (
    <Card title={text.title(dayAndTime(takenAt, opened, timeZone))}>
      <form onSubmit={submit} noValidate autoComplete="off" className="grid gap-3 p-4">
        {loss.answer ? <Loss loss={loss.answer} /> : <p className="text-ink-soft">{text.looking}…</p>}
        <FailureCallout state={loss.state} />
        <ul className="grid list-disc gap-1 pl-4 text-ink-soft">
          <li>{text.rest}</li>
          <li>{text.stands}</li>
          <li>{text.wayBack}</li>
        </ul>
        <Button ref={keep} onClick={onClose}>
          {text.keep}
        </Button>
        <TextField label={text.confirm(text.word)} value={typed} onValue={setTyped} spellCheck={false} />
        <FailureCallout state={restore.state} />
        <Button type="submit" kind="danger" disabled={!isConfirmed} busy={restore.busy}>
          {text.go}
        </Button>
      </form>
    </Card>
  )
}

function Loss({ loss: { orders, tickets, money, changed } }: { loss: BackupLoss }) {
  if (orders + changed === 0) return <p>{text.nothing}</p>
  return (
    <div className="grid gap-1 rounded-control border border-danger-line bg-danger-soft p-3">
      {orders > 0 && (
        <>
          <p className="text-danger text-label">{text.orders(orders, tickets)}</p>
          <p className="figures text-title">{text.money(money)}</p>
        </>
      )}
      {changed > 0 && <p className="text-danger text-label">{text.changed(changed)}</p>}
      <p className="text-ink-soft">{text.listed}</p>
    </div>
  )
}
