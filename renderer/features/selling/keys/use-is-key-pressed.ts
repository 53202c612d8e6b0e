import { useEffect, useState } from 'react'

/** Whether a key was pressed since the component mounted. Auto-repeats do not count. */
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
