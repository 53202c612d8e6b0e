import { Suspense, useEffect } from 'react'
import type { Screen } from '../../declared/feature'
import { useDeclared } from '../../declared/features'
import { loadedLater, Nothing } from '../../ui/loaded-later'
import { KeysWait } from '../../ui/next-screen'
import { useOverlay } from '../../ui/overlay'

const loadPalette = () => import('../palette/palette')
const Palette = loadedLater('Palette', loadPalette, Nothing)
const KeySheet = loadedLater('KeySheet', () => import('./key-sheet'), Nothing)

/** The screen itself will have loaded after this delay. */
const preloadAfterMs = 1_500

/** Renders the open overlay. */
export function Overlays({ screens }: { screens: readonly Screen[] }) {
  const open = useOverlay(state => state.open)
  const dialog = useDeclared('dialogs').find(({ name }) => name === open)
  const isEntered = useOverlay(state => state.isEntered)
  useEffect(() => {
    // Preload the palette, because users start typing right after pressing its shortcut.
    const timer = setTimeout(() => void loadPalette(), preloadAfterMs)
    return () => clearTimeout(timer)
  }, [])
  return (
    <>
      {open === 'palette' && isEntered && <KeysWait />}
      {open === 'palette' && <Palette screens={screens} />}
      {open === 'keys' && <KeySheet />}
      <Suspense fallback={<KeysWait />}>{dialog && <dialog.Component />}</Suspense>
    </>
  )
}

/** Renders the open overlay when no user is signed in. */
export function OverlayForAnybody() {
  const open = useOverlay(state => state.open)
  const dialog = useDeclared('dialogs').find(({ name }) => name === open)
  return <Suspense>{dialog?.isForAnybody && <dialog.Component />}</Suspense>
}
