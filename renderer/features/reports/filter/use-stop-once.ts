import { useLayoutEffect } from 'react'

/**
 * While `onStopped` is set, the next Alt shortcut or button click outside `field` is cancelled and calls it instead. This
 * stops the user from saving, printing or approving days other than those just typed.
 */
export function useStopOnce(field: { current: Element | null }, onStopped: (() => void) | undefined): void {
  useLayoutEffect(() => {
    if (!onStopped) return
    function stop(event: Event) {
      event.preventDefault()
      event.stopPropagation()
      onStopped?.()
    }
    const onKey = (event: KeyboardEvent) =>
      event.altKey && !event.ctrlKey && event.key !== 'Alt' && stop(event)
    function onPress({ target }: PointerEvent) {
      if (!(target instanceof Element) || !target.closest('button') || field.current?.contains(target)) return
      // The field loses the focus before the click fires, so this listener must outlive the effect.
      window.addEventListener('click', stop, { capture: true, once: true })
    }
    window.addEventListener('keydown', onKey, true)
    window.addEventListener('pointerdown', onPress, true)
    return () => {
      window.removeEventListener('keydown', onKey, true)
      window.removeEventListener('pointerdown', onPress, true)
    }
  }, [field, onStopped])
}
