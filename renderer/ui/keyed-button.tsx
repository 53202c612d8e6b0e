import { Button, type ButtonProps } from './button'
import type { Chord } from './chord'
import { usePageKeys } from './use-page-keys'

interface KeyedButtonProps extends Omit<ButtonProps, 'onClick'> {
  keys: Chord
  onPress(): void
}

/** A button whose shortcut works wherever the focus is. The second click of a double click is ignored. */
export function KeyedButton({ onPress, ...button }: KeyedButtonProps) {
  usePageKeys({ [button.keys]: !button.busy && onPress }, { keepsFocus: true })
  // The first click may have turned this button into a confirmation button, which the second click must not trigger.
  return <Button {...button} onClick={({ detail }) => detail < 2 && onPress()} />
}
