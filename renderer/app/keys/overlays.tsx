import { lazy, Suspense, useEffect } from 'react'
import { KeysWait } from '../../ui/next-screen'
import { useOverlay } from '../../ui/overlay'
import type { Screen } from '../screens'

const loadPalette = () => import('../palette/palette')
const Palette = lazy(async () => ({ default: (await loadPalette()).Palette }))
const PasswordDialog = lazy(async () => ({
  default: (await import('../../features/users/account/password-dialog')).PasswordDialog,
}))
const TrainingDialog = lazy(async () => ({
  default: (await import('../../features/training/training-dialog')).TrainingDialog,
}))
const NotificationsDialog = lazy(async () => ({
  default: (await import('../../features/notifications/notifications-dialog')).NotificationsDialog,
}))
const PinDialog = lazy(async () => ({ default: (await import('../../features/users/account/pin-dialog')).PinDialog }))
const CashierDialog = lazy(async () => ({
  default: (await import('../../features/users/account/cashier-dialog')).CashierDialog,
}))
const KeySheet = lazy(async () => ({ default: (await import('./key-sheet')).KeySheet }))

/** By then the screen itself has loaded. */
const preloadAfterMs = 1_500

/** Renders the open overlay. */
export function Overlays({ screens }: { screens: readonly Screen[] }) {
  const open = useOverlay(state => state.open)
  const isEntered = useOverlay(state => state.isEntered)
  useEffect(() => {
    // Preloaded, because users start typing right after pressing the palette's key.
    const timer = setTimeout(() => void loadPalette(), preloadAfterMs)
    return () => clearTimeout(timer)
  }, [])
  return (
    <>
      {open === 'palette' && isEntered && <KeysWait />}
      <Suspense>
        {open === 'palette' && <Palette screens={screens} />}
        {open === 'keys' && <KeySheet />}
        {open === 'password' && <PasswordDialog />}
        {open === 'pin' && <PinDialog />}
        {open === 'training' && <TrainingDialog />}
        {open === 'notifications' && <NotificationsDialog />}
      </Suspense>
      <Suspense fallback={<KeysWait />}>{open === 'cashier' && <CashierDialog />}</Suspense>
    </>
  )
}
