import { type ReactNode, useState } from 'react'
import { isStrayEnter } from './stray-enter'
import { counterText } from './text'

/** For a panel whose Enter moves money: `isMeant` checks the key, and `refusal` says why the last one did nothing. */
export function useMeantEnter(): { isMeant(): boolean; refusal: ReactNode } {
  const [wasStray, setStray] = useState(false)
  const { what, next } = counterText.strayEnter
  return {
    isMeant() {
      setStray(isStrayEnter())
      return !isStrayEnter()
    },
    refusal: wasStray && <p role="alert" className="text-meta text-warn">{`${what} ${next}`}</p>,
  }
}
