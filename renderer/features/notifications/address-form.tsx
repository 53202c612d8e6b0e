import { useEffect, useState } from 'react'
import { mailAddress } from '#shared/base/mail-address'
import { readableAddress } from '#shared/base/readable-address'
import { terminal } from '../../transport'
import { Button } from '../../ui/button'
import { FailureCallout } from '../../ui/failure-callout'
import { TextField } from '../../ui/field'
import { notificationsText as text } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'
import { useChecked } from '../../ui/use-form'

/** The email address for the user's own notifications. */
export function AddressForm() {
  const [saved, setSaved] = useState<string>()
  const [typed, setTyped] = useState<string>()
  const value = typed ?? saved ?? ''
  const email = value.trim() || undefined
  const { run: load, state: loading } = useAction(async () =>
    setSaved(readableAddress((await terminal.notifications.address()).email) ?? ''),
  )
  useEffect(() => void load(), [load])
  const saving = useAction(async () => {
    await terminal.notifications.setAddress({ email })
    setSaved(email ?? '')
  })
  const { problems, submit } = useChecked(
    () => (email && !mailAddress.safeParse(email).success ? { email: text.noAddress } : {}),
    () => typed === undefined || saving.run(),
  )
  return (
    <form noValidate onSubmit={submit} className="grid shrink-0 gap-2 border-line border-t px-4 py-3">
      <div className="grid grid-cols-[minmax(0,1fr)_auto] items-start gap-2">
        <TextField
          name="email"
          inputMode="email"
          autoComplete="off"
          label={text.address}
          value={value}
          onValue={setTyped}
          error={problems.email}
          hint={saved ? text.goTo(saved) : text.goNowhere}
        />
        <Button type="submit" keys="Enter" busy={saving.busy} className="mt-5.5">
          {text.save}
        </Button>
      </div>
      <FailureCallout state={saving.state.status === 'idle' ? loading : saving.state} />
    </form>
  )
}
