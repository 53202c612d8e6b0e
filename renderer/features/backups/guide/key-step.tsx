import { type FormEvent, useState } from 'react'
import { setRestoreGuide } from '../../../stores/restore-guide'
import { terminal } from '../../../transport'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { FailureCallout } from '../../../ui/failure-callout'
import { TextField } from '../../../ui/field'
import { backupsText, restoreText } from '../../../ui/text/later'
import { useAction } from '../../../ui/use-action'
import { useBackupTest } from '../use-backup-test'
import { Frame } from './frame'

const text = backupsText.stick

/** Asks for the key to a backup on a USB drive. */
export function KeyStep({ folder, name }: { folder: string; name: string }) {
  const [key, setKey] = useState('')
  const open = useAction(async () => setRestoreGuide(await terminal.rescue.decrypt({ folder, name, key })))
  const test = useBackupTest()
  function submit(event: FormEvent) {
    event.preventDefault()
    void open.run()
  }
  return (
    <Frame stage="choose">
      <Card title={text.isEncrypted}>
        <form onSubmit={submit} noValidate autoComplete="off" className="grid gap-3 p-4">
          <TextField
            autoFocus
            label={text.key}
            hint={text.whereKey}
            maxLength={100}
            value={key}
            onValue={setKey}
          />
          <FailureCallout state={open.state} />
          <FailureCallout state={test.state} />
          <div className="flex gap-2">
            <Button type="submit" kind="primary" busy={open.busy}>
              {text.open}
            </Button>
            <Button busy={test.busy} onClick={() => void test.run({ folder, name, key })}>
              {backupsText.list.testThis}
            </Button>
            <Button onClick={() => setRestoreGuide({ folder })}>{restoreText.another}</Button>
          </div>
        </form>
      </Card>
    </Frame>
  )
}
