import { Dialog } from '@base-ui/react/dialog'
import type { ComponentProps, ReactNode } from 'react'
import { floatingLook } from './floating-look'
import { giveFocusBack } from './focus-back'
import { closeOverlay } from './overlay'

interface OverlayDialogProps extends Pick<ComponentProps<typeof Dialog.Popup>, 'initialFocus'> {
  title: string
  width: 'w-96' | 'w-112' | 'w-200'
  children: ReactNode
}

/** A dialog over any screen. It takes all keys while it is open, and Esc closes it. */
export function OverlayDialog({ title, width, children, ...focus }: OverlayDialogProps) {
  return (
    <Dialog.Root open onOpenChange={open => open || closeOverlay()}>
      <Dialog.Portal>
        <Dialog.Backdrop className="fixed inset-0 z-20 bg-veil" />
        <Dialog.Popup
          data-own-keys
          {...focus}
          finalFocus={giveFocusBack}
          className={`${floatingLook} ${width} -translate-x-1/2 fixed top-20 left-1/2 z-30 grid gap-4 p-5`}
        >
          <Dialog.Title className="text-title">{title}</Dialog.Title>
          {children}
        </Dialog.Popup>
      </Dialog.Portal>
    </Dialog.Root>
  )
}
