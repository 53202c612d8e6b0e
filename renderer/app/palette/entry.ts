import { closeOverlay } from '../../ui/overlay'
import type { SearchableItem } from './closest'

/** A line of the palette. */
export interface PaletteEntry extends SearchableItem {
  id: string
  detail?: string | undefined
  aside?: string | undefined
  keys?: string | undefined
  run: () => void
  /** What Ctrl+H does with typed seats. */
  holdForHouse?: (() => void) | undefined
}

/** Closes the palette, and acts after the focus has returned to where it was. */
export const afterClosing = (act: () => unknown) => () => {
  closeOverlay()
  setTimeout(act)
}
