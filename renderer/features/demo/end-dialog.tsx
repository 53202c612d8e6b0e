import { terminal } from '../../transport'
import { forgetAllButPageKey } from '../../transport/page-key'
import { Button } from '../../ui/button'
import { FailureCallout } from '../../ui/failure-callout'
import { closeOverlay } from '../../ui/overlay'
import { OverlayDialog } from '../../ui/overlay-dialog'
import { demoText } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'

const text = demoText.end

/** Asks for confirmation before replacing the demo with a real venue. */
export function EndDemoDialog() {
  const { state, busy, run } = useAction(async () => {
    await terminal.system.endDemo({})
    // Clear the demo's basket and current screen from the page.
    forgetAllButPageKey()
    location.hash = ''
    location.reload()
  })
  return (
    <OverlayDialog title={text.title} width="w-112">
      <p className="text-ink-soft">{text.body}</p>
      <FailureCallout state={state} />
      <div className="flex justify-end gap-2">
        <Button onClick={closeOverlay}>{text.keep}</Button>
        <Button kind="danger" busy={busy} onClick={() => void run()}>
          {text.confirm}
        </Button>
      </div>
    </OverlayDialog>
  )
}
