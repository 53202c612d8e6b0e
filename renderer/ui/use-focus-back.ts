import { useLayoutEffect, useState } from 'react'

/**
 * Gives the focus back to where it was when a dialog opened. Use it with `finalFocus={false}`: if nothing had the focus,
 * the library would choose the button of the last menu, and the next Enter would open that menu.
 */
export function useFocusBack(): void {
  const [before] = useState(document.activeElement)
  useLayoutEffect(
    () => () =>
      queueMicrotask(() => {
        if (document.activeElement === document.body && before instanceof HTMLElement)
          before.focus({ preventScroll: true })
      }),
    [before],
  )
}
