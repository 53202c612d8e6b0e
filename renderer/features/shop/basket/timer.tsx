import { Timer as TimerIcon } from 'lucide-react'
import { useEffect, useState } from 'react'
import { useVisit } from '../state/visit'
import { text } from '../words'

export function useSecondsLeft(): number {
  const endsAtMs = useVisit(state => state.endsAtMs)
  const [, setTick] = useState(0)
  useEffect(() => {
    const ticking = setInterval(() => setTick(Date.now()), 1_000)
    return () => clearInterval(ticking)
  }, [])
  return Math.max(0, Math.floor((endsAtMs - Date.now()) / 1_000))
}

/** How long the basket's tickets are still held. */
export function Timer() {
  const seconds = useSecondsLeft()
  return (
    <span role="timer" className="figures inline-flex items-center gap-1 whitespace-nowrap text-ink-soft">
      <TimerIcon aria-hidden className="size-4" />
      {text.basket.heldFor(`${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`)}
    </span>
  )
}
