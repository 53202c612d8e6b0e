import { create } from 'zustand'

/** What lies over the page and was opened by a key or a menu: the sheet of keys, the command palette, or one's own password. */
export type Overlay = 'keys' | 'palette' | 'password'

export interface OverlayState {
  open: Overlay | undefined
  /** What was typed into the palette, from the moment in which it was asked for. */
  text: string
  /** Enter was pressed behind the text, and the palette does not know its first match yet. */
  isEntered: boolean
}

/** One at a time. The shell shows it; any part of a screen may open it. */
export const useOverlay = create<OverlayState>(() => ({ open: undefined, text: '', isEntered: false }))

export function toggleOverlay(overlay: Overlay): void {
  useOverlay.setState(({ open }) => ({
    open: open === overlay ? undefined : overlay,
    text: '',
    isEntered: false,
  }))
}

export function closeOverlay(): void {
  useOverlay.setState({ open: undefined })
}

/** The palette has all keys to itself, also while it is not yet to be seen. */
export function isPaletteOpen(): boolean {
  return useOverlay.getState().open === 'palette'
}
