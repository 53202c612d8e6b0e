import { AlertDialog } from '@base-ui/react/alert-dialog'
import { useEffect, useState } from 'react'
import { leavingMs } from '#shared/base/leaving'
import { leaveBasket } from '../../features/selling/leave-basket'
import { useBaskets } from '../../stores/baskets'
import { terminal } from '../../transport'
import { Callout } from '../../ui/banner'
import { Button } from '../../ui/button'
import { FailureCallout } from '../../ui/failure-callout'
import { floatingLook } from '../../ui/floating-look'
import { closingText as text } from '../../ui/text'
import { unsavedScreen } from '../../ui/unsaved'
import { useAction } from '../../ui/use-action'

const stayOpen = async () => void (await terminal.system.stayOpen({}))

/** Every window shows the prompt, and answering it in one window dismisses it in all of them. */
const windows = new BroadcastChannel('ticketcd.closing')
windows.onmessage = hide

/** Whether this or any other window has unsaved changes. Queries the other windows on mount. */
function useIsUnsaved(): boolean {
  const [isElsewhere, setElsewhere] = useState(false)
  useEffect(() => {
    const channel = new BroadcastChannel('ticketcd.unsaved')
    const tell = () => unsavedScreen() !== undefined && channel.postMessage('here')
    channel.onmessage = ({ data }) => (data === 'here' ? setElsewhere(true) : tell())
    channel.postMessage('where')
    tell()
    return () => channel.close()
  }, [])
  return isElsewhere || unsavedScreen() !== undefined
}

const keepBasket = () => Promise.race([leaveBasket(), new Promise(resolve => setTimeout(resolve, leavingMs))])

async function hide() {
  await keepBasket()
  window.close()
}

function hideAll() {
  windows.postMessage('close')
  void hide()
}

async function end() {
  windows.postMessage('close')
  await keepBasket()
  await terminal.system.end({})
  window.close()
}

/** Shown when a user quits, or closes the last window, on the till that runs the nodes. */
export function ClosingQuestion({ tills }: { tills: readonly string[] }) {
  const { state, busy, run } = useAction((answer: () => Promise<void>) => answer())
  const isUnsaved = useIsUnsaved()
  const paying = useBaskets(state => state.paying)
  return (
    <AlertDialog.Root open onOpenChange={isOpen => isOpen || void run(stayOpen)}>
      <AlertDialog.Portal>
        <AlertDialog.Backdrop className="fixed inset-0 z-30 bg-veil" />
        <AlertDialog.Popup
          data-own-keys
          className={`${floatingLook} -translate-x-1/2 fixed top-1/4 left-1/2 z-30 grid w-140 gap-3 p-5`}
        >
          <AlertDialog.Title className="text-title">{text.title}</AlertDialog.Title>
          <AlertDialog.Description className="text-ink-soft">
            {text.body} {tills.length > 0 && text.selling(tills)}
          </AlertDialog.Description>
          {paying.length > 0 && (
            <Callout tone="warn" title={text.cardOpen(paying.map(({ number }) => number))} />
          )}
          {isUnsaved && <Callout tone="warn" title={text.unsaved} />}
          <FailureCallout state={state} />
          <div className="flex flex-wrap justify-end gap-2">
            <Button kind="danger" onClick={() => void run(end)}>
              {text.end}
            </Button>
            <Button onClick={hideAll}>{text.hide}</Button>
            <Button kind="primary" busy={busy} autoFocus onClick={() => void run(stayOpen)}>
              {text.stay}
            </Button>
          </div>
        </AlertDialog.Popup>
      </AlertDialog.Portal>
    </AlertDialog.Root>
  )
}
