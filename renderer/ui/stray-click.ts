const pressable = 'button, a'

/** A button's label. Digits are ignored, because clicking a price or a stepper changes them. */
const nameOf = (button: Element) => (button.textContent ?? '').replace(/[^\p{L}]/gu, '')

/**
 * The first click of a double click can put another button under the pointer, such as *Charged* in place of *Card*. The
 * user has not seen the new button yet, so the second click is ignored. Inside `data-one-click`, a second click on the
 * same button is ignored too, because it would mean something else.
 */
export function ignoreStrayClicks(): void {
  let first: { button: Element; name: string } | undefined
  const onClick = (event: MouseEvent) => {
    const button = event.target instanceof Element ? event.target.closest(pressable) : null
    if (event.detail === 1) first = button ? { button, name: nameOf(button) } : undefined
    if (event.detail < 2 || !button) return
    if (button === first?.button && nameOf(button) === first.name && !button.closest('[data-one-click]'))
      return
    event.preventDefault()
    event.stopImmediatePropagation()
  }
  window.addEventListener('click', onClick, { capture: true })
}
