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

/** Closes the palette, and runs the action once the focus has been restored. */
export const afterClosing = (act: () => unknown) => () => {
  closeOverlay()
  setTimeout(act)
}
