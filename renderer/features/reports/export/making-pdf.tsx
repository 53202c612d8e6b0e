import { Dialog } from '@base-ui/react/dialog'
import { floatingLook } from '../../../ui/floating-look'
import { reportsText } from '../../../ui/text/later'

/**
 * Covers the page while a PDF is generated. A long PDF blocks the window, and clicks made in the meantime must not take
 * effect afterwards.
 */
export function MakingPdf() {
  return (
    <Dialog.Root open modal="trap-focus">
      <Dialog.Portal>
        <Dialog.Backdrop className="fixed inset-0 z-20 cursor-wait bg-veil print:hidden" />
        <Dialog.Popup
          data-own-keys
          className={`${floatingLook} -translate-x-1/2 fixed top-20 left-1/2 z-30 px-5 py-4 outline-none print:hidden`}
        >
          <Dialog.Title className="text-panel">{reportsText.out.makingPdf}</Dialog.Title>
        </Dialog.Popup>
      </Dialog.Portal>
    </Dialog.Root>
  )
}
