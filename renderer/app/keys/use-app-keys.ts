import { useEffect } from 'react'
import { useDesk } from '../../features/selling/desk'
import { carryOut } from '../../features/selling/keys/commands'
import { commandOf, isKeptFromBrowser, rowOf } from '../../features/selling/keys/keys'
import { trainingId } from '../../transport/training-memory'
import { chordOf } from '../../ui/chord'
import { noteFocusLeft } from '../../ui/focus-back'
import { focusPlace } from '../../ui/focus-place'
import { hearKeys, isModifier, pressedAt } from '../../ui/heard-keys'
import { beginSearch, closeOverlay, isPaletteOpen, useOverlay } from '../../ui/overlay'
import { remember } from '../../ui/scanner/field'
import { noteIgnoredKey } from '../../ui/stray-enter'
import { tellIdleKey } from '../../ui/use-meant-enter'
import { isOutsideFields, isStrayLetter } from './stray-letter'

/* Digits are a quantity or an amount, unless a letter follows immediately: `30 dec` and `12F` are searches. */

const longestPauseMs = 1_000

let run: { text: string; at: number; takeBack(): void } | undefined

/** Records a key press before the screen handles it. */
function noteDigits(event: KeyboardEvent): void {
  if (isModifier(event)) return
  const at = pressedAt(event)
  if (run && at - run.at > longestPauseMs) run = undefined
  if (isStrayLetter(event)) return
  const text = (run?.text ?? '') + event.key
  const goesOn = /^\d[\d., ]*$/.test(text) && isOutsideFields()
  run = goesOn ? { text, at, takeBack: run?.takeBack ?? rememberSums() } : undefined
}

/** Removes the digits just typed from the amount field that received them. @returns the digits as typed */
function takeDigits(): string {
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

const paletteFocus = '[data-own-keys]'

/** Buffers typed text until the palette has the focus, because users start typing right after opening it. */
function typeAhead({ key, ctrlKey, altKey, metaKey }: KeyboardEvent) {
  if (key === 'Escape') closeOverlay()
  else if (key === 'Enter') useOverlay.setState({ isEntered: true })
  else if (key === 'Backspace') useOverlay.setState(({ text }) => ({ text: text.slice(0, -1) }))
  else if (key.length === 1 && ctrlKey === altKey && !metaKey)
    useOverlay.setState(({ text }) => ({ text: text + key }))
}

const actionKey = /^(F[1-9]|F10|Alt\+[A-Z])$/

/** The elements that are activated repeatedly while Enter is held down. */
const pressedByEnter = 'button, a, input, select'

/** Handles the keys that work on every screen, and prevents the browser's default action for the counter's keys. */
export function useAppKeys(): void {
  useEffect(() => {
    // Must run last, because the screens check `defaultPrevented`.
    const last = (event: KeyboardEvent) => {
      const place = focusPlace(document.activeElement)
      const isIdle = !event.defaultPrevented && !event.repeat
      if (isIdle && place !== 'text' && /^(F[1-9]|\d)$/.test(event.key)) noteIgnoredKey()
      if (isIdle && place !== 'apart' && actionKey.test(chordOf(event))) tellIdleKey(chordOf(event))
      if (isKeptFromBrowser(event)) event.preventDefault()
    }
    const stopHearing = hearKeys('shell', event => {
      // Re-add the listener, so that it runs after any listeners that screens have added in the meantime.
      window.removeEventListener('keydown', last)
      window.addEventListener('keydown', last)
      noteDigits(event)
      if (!event.repeat && !/^\d$/.test(event.key)) tellIdleKey(undefined)
      const focused = document.activeElement
      // If Enter is held down, it was meant for the control that had the focus first, not for the next one.
      if (event.repeat && event.key === 'Enter' && focused?.matches(pressedByEnter)) return true
      if (event.key === 'Escape' && useOverlay.getState().open === 'keys') {
        closeOverlay()
        return true
      }
      if (isPaletteOpen() && !focused?.closest(paletteFocus)) {
        typeAhead(event)
        return true
      }
      if (isStrayLetter(event)) {
        beginSearch(takeDigits() + event.key)
        return true
      }
      const command = commandOf(event, focusPlace(focused))
      if (!command || rowOf(command.does).group !== 'everywhere') return false
      // In training mode, the shortcut for switching cashier exits training.
      if (command.does === 'cashier' && trainingId)
        void import('../../stores/training').then(({ leaveTraining }) => leaveTraining())
      else carryOut(command)
      return true
    })
    window.addEventListener('focusout', noteFocusLeft)
    return () => {
      window.removeEventListener('focusout', noteFocusLeft)
      stopHearing()
      window.removeEventListener('keydown', last)
    }
  }, [])
}
