import { type FormEvent, useState } from 'react'
import { newId } from '#shared/base/ids'
import { terminal } from '../../transport'
import { Button } from '../../ui/button'
import { FailureCallout } from '../../ui/failure-callout'
import { TextField } from '../../ui/field'
import { tillsText as text } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'

type RenameTillInput = Parameters<typeof terminal.settings.renameTill>[0]

const rename = async (wanted: RenameTillInput) => void (await terminal.settings.renameTill(wanted))

/** Renames a till. */
export function RenameForm(props: { terminalId: string; name: string | undefined; onEnd(): void }) {
  const { terminalId, onEnd } = props
  const [name, setName] = useState(props.name ?? '')
  const [operationId, setOperationId] = useState(newId)
  const [checked, setChecked] = useState(false)
  const { state, busy, run } = useAction(rename)
  const isWrong = name.trim() === '' || name.trim().length > 80

  async function submit(event: FormEvent) {
    event.preventDefault()
    setChecked(true)
    if (!isWrong && (await run({ operationId, terminalId, name: name.trim() }))) onEnd()
  }

  return (
    <form onSubmit={submit} noValidate className="grid gap-3 bg-sunken px-4 py-3">
      <TextField
        {...{ label: text.name, name: 'name', value: name, hint: text.nameHint }}
        onValue={typed => {
          setName(typed)
          // A different name is a new operation, not a retry.
          setOperationId(newId())
        }}
        error={checked && isWrong ? text.noName : undefined}
        autoComplete="off"
        autoFocus
        dir="auto"
      />
      <FailureCallout state={state} />
      <div className="flex gap-2">
        <Button type="submit" kind="primary" busy={busy}>
          {text.save}
        </Button>
        <Button kind="quiet" onClick={onEnd}>
          {text.cancel}
        </Button>
      </div>
    </form>
  )
}
