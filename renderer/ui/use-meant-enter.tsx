import { type ReactNode, useLayoutEffect, useState } from 'react'
import { isStrayEnter, noteIgnoredKey } from './stray-enter'
import { counterText } from './text'

const openPanels = new Set<(key: string | undefined) => void>()

/** Makes the open panel report that this key was not handled, and blocks the next Enter. Pass undefined to clear the message. */
export function tellIdleKey(key: string | undefined): void {
  if (key && openPanels.size > 0) noteIgnoredKey()
  for (const tell of openPanels) tell(key)
}

/**
 * For panels where Enter moves money. `isMeant` checks that the press was deliberate, and `refusal` explains why the last
 * press was ignored.
 */
export function useMeantEnter(): { isMeant(): boolean; refusal: ReactNode } {
  const [wasStray, setStray] = useState(false)
  const [idleKey, setIdleKey] = useState<string>()
  useLayoutEffect(() => {
    openPanels.add(setIdleKey)
    return () => void openPanels.delete(setIdleKey)
  }, [])
  const { what, next } = counterText.strayEnter
  const why = idleKey ? counterText.idleKey(idleKey) : wasStray && `${what} ${next}`
  return {
    isMeant() {
      setStray(isStrayEnter())
      return !isStrayEnter()
    },
    refusal: why && (
      <p role="alert" className="text-meta text-warn">
        {why}
      </p>
    ),
  }
}
