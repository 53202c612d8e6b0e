/** What has been typed into forms and is not saved. The window asks before it closes over that. */

/** For each draft that waits, the address of its screen. */
export const draftScreens = new Map<string, string>()

type TextInputElement = HTMLInputElement | HTMLTextAreaElement
/** The fields that somebody has typed into since their form was last sent, each with its text before that. */
const typedInto = new Map<TextInputElement, string>()

/** The counter keeps its own sale, some forms keep their own drafts, and nobody misses a search or a password. */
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

/** The address of a screen with unsaved changes, if there is one: the one in view, if it has any. */
export function unsavedScreen(): string | undefined {
  const screens = [...draftScreens.values()]
  const isTyped = [...typedInto].some(([field, before]) => field.isConnected && field.value !== before)
  return isTyped || screens.includes(location.hash) ? location.hash : screens[0]
}

/** For as long as somebody is signed in. @returns a function that stops it */
export function askAboutUnsaved(): () => void {
  const stopping = new AbortController()
  const { signal } = stopping
  // The page reloads itself for another language or a training. It has decided by then, so it cannot take no for an answer.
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
    // The form comes into view. A page cannot navigate during this event.
    if (screen !== location.hash) setTimeout(() => location.assign(screen))
  }
  window.addEventListener('beforeinput', noteField, { capture: true, signal })
  window.addEventListener('submit', forgetForm, { capture: true, signal })
  window.addEventListener('beforeunload', warn, { signal })
  return () => stopping.abort()
}
