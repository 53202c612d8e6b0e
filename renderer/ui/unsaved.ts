/** Tracks unsaved form input, so that the window can ask for confirmation before closing. */

/** The path of the screen that each unsaved draft belongs to. */
export const draftScreens = new Map<string, string>()

type TextInputElement = HTMLInputElement | HTMLTextAreaElement
/** The fields edited since their form was last submitted, each with its original text. */
const typedInto = new Map<TextInputElement, string>()

/** Exclude the counter and forms that persist their own state. Searches and passwords are not worth keeping. */
const isWorthKeeping = (field: TextInputElement) =>
  field.closest('main form:not([data-keeps-draft])') &&
  !field.matches('[type=password], search *') &&
  !location.hash.startsWith('#/counter')

function noteField({ target }: Event) {
  for (const field of typedInto.keys()) if (!field.isConnected) typedInto.delete(field)
  if (!(target instanceof HTMLInputElement || target instanceof HTMLTextAreaElement)) return
  if (!typedInto.has(target) && isWorthKeeping(target)) typedInto.set(target, target.value)
}

function forgetForm({ target }: Event) {
  for (const field of typedInto.keys()) if (field.form === target) typedInto.delete(field)
}

/** The path of a screen with unsaved changes, if any. Prefers the current screen. */
export function unsavedScreen(): string | undefined {
  const screens = [...draftScreens.values()]
  const isTyped = [...typedInto].some(([field, before]) => field.isConnected && field.value !== before)
  return isTyped || screens.includes(location.hash) ? location.hash : screens[0]
}

/**
 * Warns about unsaved changes when the window is closed. Active while a user is signed in.
 * @returns a function that turns the warning off
 */
export function askAboutUnsaved(): () => void {
  const stopping = new AbortController()
  const { signal } = stopping
  // The page reloads itself to switch language or training mode. The switch has already been made by then, so the reload
  // must not be cancelled.
  let isReloading = false
  globalThis.navigation?.addEventListener(
    'navigate',
    event => (isReloading = event.navigationType === 'reload'),
    { signal },
  )
  function warn(event: Event) {
    const screen = unsavedScreen()
    if (screen === undefined || isReloading) return
    event.preventDefault()
    // Bring the form into view. This is deferred because a page cannot navigate during this event.
    if (screen !== location.hash) setTimeout(() => location.assign(screen))
  }
  window.addEventListener('beforeinput', noteField, { capture: true, signal })
  window.addEventListener('submit', forgetForm, { capture: true, signal })
  window.addEventListener('beforeunload', warn, { signal })
  return () => stopping.abort()
}
