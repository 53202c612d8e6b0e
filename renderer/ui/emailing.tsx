import { useState } from 'react'
import { flushSync } from 'react-dom'
import { newId } from '#shared/base/ids'
import { mailAddress } from '#shared/base/mail-address'
import { isRefusal } from '#shared/contract/refusals'
import { Button } from './button'
import { classes } from './classes'
import { TextField } from './field'
import { ordersText, mailText as text } from './text/later'
import { useAction } from './use-action'
import { useChecked } from './use-form'
import { useOwnKeys } from './use-own-keys'

/** An action that emails a customer. If the order has no address, `isAsking` is set, and the caller shows `AddressForm`. */
export function useEmailing(send: (request: { operationId: string; address?: string }) => Promise<unknown>) {
  const [isAsking, setAsking] = useState(false)
  const [operationId, setOperationId] = useState(newId)
  const sending = useAction(async (address?: string) => {
    try {
      await send({ operationId, ...(address && { address }) })
      setOperationId(newId())
      setAsking(false)
    } catch (failure) {
      if (!isRefusal(failure, 'NO_MAIL_ADDRESS')) throw failure
      flushSync(() => setAsking(true))
    }
  })
  return { ...sending, isAsking, setAsking }
}

export function AddressForm(props: {
  className?: string
  before: string
  busy: boolean
  onSend(address: string): void
  onLeave(): void
}) {
  const { className, before, busy, onSend, onLeave } = props
  const [typed, setTyped] = useState(before)
  const { problems, submit } = useChecked(
    () => (mailAddress.safeParse(typed).success ? {} : { address: text.wrongAddress }),
    () => onSend(typed),
  )
  const root = useOwnKeys<HTMLFormElement>({ Escape: onLeave })
  return (
    <form
      onSubmit={submit}
      ref={root}
      noValidate
      autoComplete="off"
      className={classes('flex flex-wrap justify-end gap-1.5 *:first:grow *:first:basis-48', className)}
    >
      <TextField
        autoFocus
        onFocus={event => event.target.select()}
        label={text.address}
        labelShown={false}
        placeholder={text.address}
        name="address"
        inputMode="email"
        spellCheck={false}
        value={typed}
        onValue={setTyped}
        error={problems.address}
      />
      <Button type="submit" kind="primary" keys={ordersText.keys.enter} busy={busy}>
        {text.send}
      </Button>
      <Button keys={ordersText.keys.escape} onClick={onLeave}>
        {text.cancel}
      </Button>
    </form>
  )
}
