import { type RefObject, useEffect, useLayoutEffect, useState } from 'react'
import { basketText } from '../../../ui/text'
import { useOwnKeys } from '../../../ui/use-own-keys'
import { closesForm, keyOf } from '../keys/keys'

/** The warning of each form that has unsubmitted input. */
const warnings = new Set<() => void>()

/** Asks the cashier to apply or discard a form's input first. @returns whether any form has input */
export function remindOfTyped(): boolean {
  for (const warn of warnings) warn()
  return warnings.size > 0
}

/** Blocks the keys and nearby buttons that would discard a form's unsubmitted input, and shows a warning instead. */
export function KeepsTyped({ form }: { form: RefObject<HTMLElement | null> }) {
  const [isWarned, setWarned] = useState(false)
  const root = useOwnKeys(Object.fromEntries(closesForm.map(does => [keyOf(does), remindOfTyped])))
  useLayoutEffect(() => {
    const warn = () => setWarned(true)
    warnings.add(warn)
    return () => void warnings.delete(warn)
  }, [])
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
