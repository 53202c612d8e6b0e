import { create } from 'zustand'

/** The overlays that can be opened by a key or from a menu: the shortcut sheet, the command palette and the dialogs. */
export type Overlay =
  | 'keys'
  | 'palette'
  | 'password'
  | 'pin'
  | 'cashier'
  | 'training'
  | 'notifications'
  | 'help'
  | 'end-demo'

export interface OverlayState {
  open: Overlay | undefined
  /** The text typed since the command palette was requested. */
  text: string
  /** The palette was opened by typing a letter, so it only searches. A surname followed by Enter must not run an action. */
  onlyFinds: boolean
  /** Enter was pressed before the palette had its first match. */
  isEntered: boolean
}

/** The open overlay; there is at most one. The shell renders it, and any part of a screen can open it. */
export const useOverlay = create<OverlayState>(() => ({
  open: undefined,
  text: '',
  onlyFinds: false,
  isEntered: false,
}))

export function toggleOverlay(overlay: Overlay): void {
  useOverlay.setState(({ open }) => ({
    open: open === overlay ? undefined : overlay,
    text: '',
    onlyFinds: false,
    isEntered: false,
  }))
}

export function beginSearch(text: string): void {
  useOverlay.setState({ open: 'palette', text, onlyFinds: true, isEntered: false })
}

/** Hands the palette's text over to *Help*. */
export function searchManual(): void {
  useOverlay.setState({ open: 'help', isEntered: false })
}

export function closeOverlay(): void {
  useOverlay.setState({ open: undefined })
}

/** An open palette takes all keys, even before it is visible. */
export function isPaletteOpen(): boolean {
  return useOverlay.getState().open === 'palette'
}
