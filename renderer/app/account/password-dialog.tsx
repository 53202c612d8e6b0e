import { Dialog } from '@base-ui/react/dialog'
import { useState } from 'react'
import { Callout } from '../../ui/banner'
import { Button } from '../../ui/button'
import { floatingLook } from '../../ui/floating-look'
import { closeOverlay } from '../../ui/overlay'
import { commonText, passwordText as text } from '../../ui/text'
import { PasswordForm } from './password-form'

/** The dialog for changing the user's own password, over any screen. It takes all keys while it is open. */
export function PasswordDialog() {
  const [done, setDone] = useState(false)
  return (
    <Dialog.Root open onOpenChange={open => open || closeOverlay()}>
      <Dialog.Portal>
        <Dialog.Backdrop className="fixed inset-0 z-20 bg-veil" />
        <Dialog.Popup
          data-own-keys
          // The next key is for the screen, and not for the menu that opened this.
          finalFocus={false}
          className={`${floatingLook} -translate-x-1/2 fixed top-20 left-1/2 z-30 grid w-96 gap-4 p-5`}
        >
          <Dialog.Title className="text-title">{text.title}</Dialog.Title>
          {done ? (
            <>
              <Callout tone="ok" title={text.done}>
                {text.doneHint}
              </Callout>
              <Button kind="primary" autoFocus onClick={closeOverlay} className="justify-self-end">
                {commonText.close}
              </Button>
            </>
          ) : (
            <PasswordForm onDone={() => setDone(true)} />
          )}
        </Dialog.Popup>
      </Dialog.Portal>
    </Dialog.Root>
  )
}
