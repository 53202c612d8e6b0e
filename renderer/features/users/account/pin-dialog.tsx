import { OverlayDialog } from '../../../ui/overlay-dialog'
import { appText } from '../../../ui/text'
import { PinForm } from '../pin-form'

/** Lets cashiers set the PIN that they use to take over a till. */
export function PinDialog() {
  return (
    <OverlayDialog title={appText.menu.pin} width="w-96">
      <p className="text-ink-soft">{appText.cashierChange.pinUse}</p>
      <div className="-m-4">
        <PinForm />
      </div>
    </OverlayDialog>
  )
}
