import { keysWaitFor } from '../../ui/next-screen'
import { closeOverlay } from '../../ui/overlay'
import type { SearchableItem } from './closest'

/** A row in the palette. */
export interface PaletteEntry extends SearchableItem {
  id: string
  detail?: string | undefined
  aside?: string | undefined
  keys?: string | undefined
  run: () => void
  /** The action that Ctrl+H performs on the typed seats. */
  holdForHouse?: (() => void) | undefined
}

/** Closes the palette, and runs the action once the focus has been restored. Later keys must not overtake it. */
export const afterClosing = (act: () => unknown) => () => {
  closeOverlay()
  const restored = new Promise(resolve => setTimeout(resolve))
  void restored.then(act)
  keysWaitFor(restored.then(() => true))
}
