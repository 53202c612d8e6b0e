import { isInFoyer, useWindow } from './visit'

/** Keeps the kiosk's screen from going dark. The browser drops the lock whenever the page is hidden. */
export function keepScreenOn(): void {
  let hasAsked = false
  function ask() {
    const isWanted = isInFoyer() && !document.hidden
    // If the browser refuses, the system's power settings apply.
    if (isWanted && !hasAsked) navigator.wakeLock?.request('screen').catch(() => {})
    hasAsked = isWanted
  }
  document.addEventListener('visibilitychange', ask)
  useWindow.subscribe(ask)
}
