import { useDesk } from '../../features/selling/desk'
import { isModifier, pressedAt } from '../../ui/heard-keys'
import { remember } from '../../ui/scanner/field'
import { isOutsideFields, isStrayLetter } from './stray-letter'

/* Digits are a quantity or an amount, unless a letter follows immediately: `30 dec` and `12F` are searches. */

const longestPauseMs = 1_000

let run: { text: string; at: number; takeBack(): void } | undefined

/** Records a key press before the screen handles it. */
export function noteDigits(event: KeyboardEvent): void {
  if (isModifier(event)) return
  const at = pressedAt(event)
  if (run && at - run.at > longestPauseMs) run = undefined
  if (isStrayLetter(event)) return
  const text = (run?.text ?? '') + event.key
  const goesOn = /^\d[\d., ]*$/.test(text) && isOutsideFields()
  run = goesOn ? { text, at, takeBack: run?.takeBack ?? rememberSums() } : undefined
}

/** Removes the digits just typed from the amount they were entered into. @returns the digits as typed */
export function takeDigits(): string {
  const taken = run
  run = undefined
  taken?.takeBack()
  return taken?.text ?? ''
}

function rememberSums(): () => void {
  const { typed } = useDesk.getState()
  const fields = [...document.querySelectorAll<HTMLInputElement>('[data-digits-only]')].map(remember)
  return () => {
    for (const restore of fields) restore()
    useDesk.setState({ typed })
  }
}
