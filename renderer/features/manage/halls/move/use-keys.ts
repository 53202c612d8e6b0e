import { useLayoutEffect } from 'react'
import { latinKey } from '../../../../ui/latin-key'

const takesKeys = 'input:not([type=checkbox], [type=radio]), textarea, select, [role=dialog] *, [role=menu] *'
const takesEnter = 'button, a'

/**
 * Runs a page's action for a key, wherever the focus is, unless the focused control uses that key itself. Letters are
 * named in upper case. A key that is held down counts once, except an arrow.
 */
export function useKeys(actions: Partial<Record<string, (() => unknown) | false>>): void {
  useLayoutEffect(() => {
    const onKeyDown = (event: KeyboardEvent) => {
      const { key, repeat } = event
      if (event.defaultPrevented || event.ctrlKey || event.altKey || event.metaKey) return
      const focused = document.activeElement
      if (focused?.matches(takesKeys) || (key === 'Enter' && focused?.matches(takesEnter))) return
      const action = actions[key] ?? actions[latinKey(event).toUpperCase()]
      if (!action) return
      event.preventDefault()
      if (!repeat || key.startsWith('Arrow')) action()
    }
    window.addEventListener('keydown', onKeyDown)
    return () => window.removeEventListener('keydown', onKeyDown)
  })
}
