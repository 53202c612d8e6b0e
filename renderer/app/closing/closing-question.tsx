import { AlertDialog } from '@base-ui/react/alert-dialog'
import { terminal } from '../../transport'
import { Button } from '../../ui/button'
import { FailureNotice } from '../../ui/failure-notice'
import { floatingLook } from '../../ui/floating-look'
import { useAction } from '../../ui/use-action'
import { closingText as text } from './text'

const stayOpen = async () => void (await terminal.system.stayOpen({}))

/**
 * Asks for confirmation after the last window was closed on a till that other tills depend on. Closing this window too
 * quits the application.
 */
export function ClosingQuestion({ tills }: { tills: readonly string[] }) {
  const { state, busy, run } = useAction(stayOpen)
  return (
    <AlertDialog.Root open>
      <AlertDialog.Portal>
        <AlertDialog.Backdrop className="fixed inset-0 z-30 bg-veil" />
        <AlertDialog.Popup
          data-own-keys
          className={`${floatingLook} -translate-x-1/2 fixed top-1/4 left-1/2 z-30 grid w-120 gap-3 p-5`}
        >
          <AlertDialog.Title className="text-title">{text.title(tills)}</AlertDialog.Title>
          <AlertDialog.Description className="text-ink-soft">{text.body}</AlertDialog.Description>
          <FailureNotice state={state} />
          <div className="flex justify-end gap-2">
            <Button kind="danger" onClick={() => window.close()}>
              {text.close}
            </Button>
            <Button kind="primary" busy={busy} autoFocus onClick={() => void run()}>
              {text.stay}
            </Button>
          </div>
        </AlertDialog.Popup>
      </AlertDialog.Portal>
    </AlertDialog.Root>
  )
}
