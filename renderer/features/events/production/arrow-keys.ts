import type { KeyboardEvent } from 'react'

/** Moves the focus between a group's buttons with the arrow keys, so that the group can be a single tab stop. */
export function moveAmongButtons(event: KeyboardEvent<HTMLElement>): void {
  const step = { ArrowLeft: -1, ArrowUp: -1, ArrowRight: 1, ArrowDown: 1 }[event.key]
  const buttons: EventTarget[] = [...event.currentTarget.querySelectorAll('button:enabled')]
  const next = step && buttons.includes(event.target) && buttons[buttons.indexOf(event.target) + step]
  if (!(next instanceof HTMLElement)) return
  event.preventDefault()
  next.focus()
}
