import type { KeyboardEvent } from 'react'

/** Lets the arrow keys move through a group's buttons, so that the group can be one stop of the Tab key. */
export function moveAmongButtons(event: KeyboardEvent<HTMLElement>): void {
  const step = { ArrowLeft: -1, ArrowUp: -1, ArrowRight: 1, ArrowDown: 1 }[event.key]
  const buttons: EventTarget[] = [...event.currentTarget.querySelectorAll('button:enabled')]
  const next = step && buttons.includes(event.target) && buttons[buttons.indexOf(event.target) + step]
  if (!(next instanceof HTMLElement)) return
  event.preventDefault()
  next.focus()
}
