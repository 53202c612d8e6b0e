import { useEffect, useState } from 'react'
import type { ReaderSettings } from '#shared/cards/card-terminal'
import { terminal } from '../../transport'
import { FailureCallout } from '../../ui/failure-callout'
import { TextField } from '../../ui/field'
import { Select } from '../../ui/select'
import { cardTerminalText } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'

const text = cardTerminalText.reader

/** `readerId` is empty for a new reader, which is registered with `code`. */
interface ReaderDraft {
  readerId: string
  code: string
}

/** Chooses one of the Stripe account's readers, or takes a new reader's registration code. */
export function ReaderFields(props: {
  draft: ReaderDraft
  saved: ReaderSettings | undefined
  error: string | undefined
  set(part: Partial<ReaderDraft>): void
}) {
  const { draft, saved, error, set } = props
  const [known, setKnown] = useState<Awaited<ReturnType<typeof terminal.cardTerminal.readers>>>()
  const load = useAction(async () => setKnown(await terminal.cardTerminal.readers({})))
  useEffect(() => void load.run(), [load.run])
  const { readers = [], simulatedCode } = known ?? {}
  const others = readers.filter(({ readerId }) => readerId !== saved?.readerId)
  const options = [
    ...[...(saved ? [saved] : []), ...others].map(({ readerId: value, label, isSimulated }) => ({
      value,
      label: isSimulated ? `${text.simulated} (${label})` : label,
    })),
    ...(simulatedCode && !saved?.isSimulated ? [{ value: simulatedCode, label: text.simulated }] : []),
    { value: '', label: text.register },
  ]
  const isSimulated = !draft.readerId && draft.code === simulatedCode
  return (
    <>
      <Select
        label={text.which}
        value={isSimulated ? draft.code : draft.readerId}
        options={options}
        onValue={value =>
          set(value === simulatedCode ? { readerId: '', code: value } : { readerId: value, code: '' })
        }
      />
      {!draft.readerId && !isSimulated && (
        <TextField
          label={text.code}
          name="code"
          maxLength={80}
          value={draft.code}
          onValue={code => set({ code })}
          error={error}
          hint={text.codeHint}
        />
      )}
      {load.state.status === 'failed' && (
        <div className="col-span-2">
          <FailureCallout state={load.state} />
        </div>
      )}
    </>
  )
}
