import { type FormEvent, useState } from 'react'
import type { BackupsState } from '#shared/backups/contract'
import { terminal } from '../../transport'
import { Callout } from '../../ui/banner'
import { Button } from '../../ui/button'
import { Card } from '../../ui/card'
import { FailureCallout } from '../../ui/failure-callout'
import { TextField } from '../../ui/field'
import { backupsText } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'
import { useWhen } from './guide/use-when'
import { typedPath } from './typed-path'

const text = backupsText.stick

/** Writes the backup that somebody takes home, and shows the key that opens it. */
export function StickCard({ stick }: Pick<BackupsState, 'stick'>) {
  const [typed, setTyped] = useState<string>()
  const [outcome, setOutcome] = useState<'wrong' | 'written'>()
  const write = useAction(async (folder: string) => {
    await terminal.backups.toStick({ folder })
    setOutcome('written')
  })
  const when = useWhen()
  const shown = typed ?? stick?.last?.folder ?? ''
  function submit(event: FormEvent) {
    event.preventDefault()
    const folder = typedPath(shown)
    setOutcome(folder ? undefined : 'wrong')
    if (folder) void write.run(folder)
  }
  return (
    <Card title={text.title}>
      <form onSubmit={submit} noValidate autoComplete="off" className="grid gap-3 p-4">
        <p>{stick?.last ? text.last(when(stick.last.at)) : text.about}</p>
        <TextField
          label={text.field}
          value={shown}
          onValue={setTyped}
          hint={text.hint}
          error={outcome === 'wrong' ? backupsText.folder.wrong : undefined}
          spellCheck={false}
        />
        <Button type="submit" busy={write.busy}>
          {text.write}
        </Button>
        <FailureCallout state={write.state} />
        {outcome === 'written' && <Callout tone="ok" title={text.written} />}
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
