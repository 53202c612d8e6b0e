import { useEffect, useState } from 'react'

/** True once `isOn` has been true for `ms`, so that short waits show no indicator. */
export function useLasting(isOn: boolean, ms: number): boolean {
  const [lasts, setLasts] = useState(false)
  useEffect(() => {
    if (!isOn) return setLasts(false)
    const timer = setTimeout(() => setLasts(true), ms)
    return () => clearTimeout(timer)
  }, [isOn, ms])
  return isOn && lasts
}
