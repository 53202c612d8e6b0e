import { useEffect, useState } from 'react'
import { newId } from '#shared/base/ids'
import { type SigningDeviceKind, signingDeviceKinds } from '#shared/signing/signing'
import { terminal } from '../../transport'
import { Select } from '../../ui/select'
import { signingText as text } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'
import { SettingsCard } from '../settings/parts/settings-card'
import { offersTestDevices } from '../settings/parts/test-devices'
import { useDraft } from '../settings/parts/use-draft'

const choices = (['none', ...signingDeviceKinds] as const).map(value => ({ value, label: text.kinds[value] }))

/** Chooses the device that signs this till's receipts and Z reports. */
export function SigningCard() {
  const [saved, setSaved] = useState<SigningDeviceKind | 'none'>('none')
  const { draft, isDirty, set, forget } = useDraft('signing', { kind: saved })
  const load = useAction(async () => setSaved((await terminal.signing.device({})).device ?? 'none'))
  useEffect(() => void load.run(), [load.run])
  const save = useAction(async () => {
    const { kind } = draft
    await terminal.signing.setDevice({ operationId: newId(), device: kind === 'none' ? null : kind })
    setSaved(kind)
    forget()
  })
  // All signing devices so far are simulated.
  if (saved === 'none' && !offersTestDevices()) return null
  return (
    <SettingsCard
      title={text.title}
      ofTill
      isDirty={isDirty}
      state={save.state.status === 'idle' && load.state.status === 'failed' ? load.state : save.state}
      findProblems={() => ({})}
      onSave={save.run}
    >
      {() => (
        <>
          <Select label={text.kind} value={draft.kind} options={choices} onValue={kind => set({ kind })} />
          <p className="self-end text-ink-soft text-meta">{text.hints[draft.kind]}</p>
        </>
      )}
    </SettingsCard>
  )
}
