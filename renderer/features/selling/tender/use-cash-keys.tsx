import { type ReactNode, useState } from 'react'
import type { Chord } from '../../../ui/chord'
import { noteIgnoredKey } from '../../../ui/stray-enter'
import { counterText } from '../../../ui/text'
import { useMeantEnter } from '../../../ui/use-meant-enter'
import { clearDigits, useDesk } from '../desk'
import { rowOf } from '../keys/keys'
import { typedNext } from './cash'
import { Problem } from './panel'

/**
 * Handles the keys for a panel that takes cash while the counter's own keys are disabled. Digits enter the cash received.
 * A price key is assumed to be meant for the next customer. Pressing one clears the digits, shows why the key was ignored
 * and blocks the next Enter.
 * @param others other counter keys to treat like price keys
 */
export function useCashKeys(
  currency: string,
  others: readonly Chord[] = [],
): { keys: Record<string, () => void>; isMeant(): boolean; refusal: ReactNode } {
  const enter = useMeantEnter()
  const [wasIgnored, setIgnored] = useState(false)
  function ignore() {
    noteIgnoredKey()
    setIgnored(true)
  }
  const typing = [...'0123456789.,'].map(key => [
    key,
    () => useDesk.setState(({ typed }) => ({ typed: typedNext(typed, key, currency) })),
  ])
  // Digits typed before a price key were a ticket count. Digits typed before any other key are the cash received, so they
  // are kept.
  function ignoreWithCount() {
    clearDigits()
    ignore()
  }
  const ignored = [
    ...rowOf('price').keys.map(key => [key, ignoreWithCount]),
    ...others.map(key => [key, ignore]),
  ]
  const erase = () => useDesk.setState(({ typed }) => ({ typed: typed.slice(0, -1) }))
  return {
    keys: { ...Object.fromEntries([...typing, ...ignored]), Backspace: erase },
    isMeant() {
      setIgnored(false)
      return enter.isMeant()
    },
    refusal: wasIgnored ? <Problem>{counterText.keyNeeds.payment}</Problem> : enter.refusal,
  }
}
