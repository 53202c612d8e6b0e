import { Button, type ButtonProps } from './button'
import type { Chord } from './chord'
import { usePageKeys } from './use-page-keys'

interface KeyedButtonProps extends Omit<ButtonProps, 'onClick'> {
  keys: Chord
  onPress(): void
}

/** A button whose key works wherever the focus is. The second click of a double click does nothing. */
export function KeyedButton({ onPress, ...button }: KeyedButtonProps) {
  usePageKeys({ [button.keys]: !button.busy && onPress }, { keepsFocus: true })
  // The first click may have put a question on this button, which the second must not answer.
  return <Button {...button} onClick={({ detail }) => detail < 2 && onPress()} />
}
