import { useState } from 'react'
import { Callout } from '../../../ui/banner'
import { Button } from '../../../ui/button'
import { closeOverlay } from '../../../ui/overlay'
import { OverlayDialog } from '../../../ui/overlay-dialog'
import { commonText } from '../../../ui/text'
import { passwordText as text } from '../../../ui/text/later'
import { PasswordForm } from './password-form'

/** The dialog for changing the user's own password. */
export function PasswordDialog() {
  const [done, setDone] = useState(false)
  return (
    <OverlayDialog title={text.title} width="w-96">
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
    </OverlayDialog>
  )
}
