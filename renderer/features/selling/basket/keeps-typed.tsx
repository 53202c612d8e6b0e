import { type RefObject, useEffect, useState } from 'react'
import { basketText } from '../../../ui/text'
import { useOwnKeys } from '../../../ui/use-own-keys'
import { keyOf } from '../keys/keys'

/** These close the form that is open. */
const leaving = [
  ...(['card', 'split', 'gift', 'reserve', 'invoice'] as const),
  ...(['donation', 'goods', 'season', 'voucher', 'reprice', 'putAside', 'houseSeats'] as const),
]

/**
 * A form shows this while it has something typed that is not entered yet. It stops the keys and the buttons beside the form that
 * would drop that, and then says so.
 */
export function KeepsTyped({ form }: { form: RefObject<HTMLElement | null> }) {
  const [isWarned, setWarned] = useState(false)
  const root = useOwnKeys(Object.fromEntries(leaving.map(does => [keyOf(does), () => setWarned(true)])))
  useEffect(() => {
    root.current = form.current
    function stop(event: MouseEvent) {
      const button = event.target instanceof Element && event.target.closest('button')
      const panel = form.current?.closest('aside') ?? form.current?.closest('main')
      if (!button || form.current?.contains(button) || !panel?.contains(button)) return
      event.stopPropagation()
      setWarned(true)
    }
    window.addEventListener('click', stop, { capture: true })
    return () => window.removeEventListener('click', stop, { capture: true })
  }, [form, root])
  return (
    isWarned && (
      <p role="alert" className="text-label text-warn">
        {basketText.notEntered}
      </p>
    )
  )
}
