import { useEffect, useState } from 'react'

/** Whether a key went down since this is on the screen; one that is still kept down from before is none. */
export function useIsKeyPressed(): boolean {
  const [isPressed, setPressed] = useState(false)
  useEffect(() => {
    const onKeyDown = ({ repeat }: KeyboardEvent) => {
      if (!repeat) setPressed(true)
    }
    window.addEventListener('keydown', onKeyDown, { capture: true })
    return () => window.removeEventListener('keydown', onKeyDown, { capture: true })
  }, [])
  return isPressed
}
