import { type RefObject, useEffect, useState } from 'react'
import { basketText } from '../../../ui/text'
import { useOwnKeys } from '../../../ui/use-own-keys'
import { keyOf } from '../keys/keys'

/** These commands close the open form. */
const leaving = [
  ...(['card', 'split', 'gift', 'reserve', 'invoice'] as const),
  ...(['donation', 'goods', 'season', 'voucher', 'reprice', 'putAside', 'houseSeats'] as const),
]

/** Blocks the keys and nearby buttons that would discard a form's unsubmitted input, and shows a warning instead. */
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
