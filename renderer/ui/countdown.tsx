import { useEffect, useReducer } from 'react'
import { classes } from './classes'

/** The milliseconds left until `deadlineAt` (on the `performance.now()` clock), never below zero. Updates every second. */
export function useCountdown(deadlineAt: number): number {
  const [, renew] = useReducer((times: number) => times + 1, 0)
  const leftMs = Math.max(0, deadlineAt - performance.now())
  useEffect(() => {
    if (leftMs === 0) return
    const timer = setTimeout(renew, leftMs % 1_000 || 1_000)
    return () => clearTimeout(timer)
  })
  return leftMs
}

/** Formats `522_000` as `8:42`. Rounds up, so that `0:00` means the time has run out. */
export function formatCountdown(leftMs: number): string {
  const seconds = Math.ceil(leftMs / 1_000)
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`
}

const radius = 6.5
const girth = 2 * Math.PI * radius

/** The remaining time as a ring, for use beside its text. Amber under two minutes, red under thirty seconds. */
export function CountdownRing({ leftMs, totalMs }: { leftMs: number; totalMs: number }) {
  const share = totalMs > 0 ? Math.min(1, leftMs / totalMs) : 0
  const tone = leftMs < 30_000 ? 'text-danger-fill' : leftMs < 120_000 ? 'text-warn-fill' : 'text-accent-fill'
  return (
    <svg
      width={18}
      height={18}
      viewBox="0 0 18 18"
      aria-hidden="true"
      className={classes('shrink-0 -rotate-90', tone)}
    >
      <circle cx="9" cy="9" r={radius} fill="none" stroke="var(--color-line)" strokeWidth="2.5" />
      <circle
        cx="9"
        cy="9"
        r={radius}
        fill="none"
        stroke="currentColor"
        strokeWidth="2.5"
        strokeDasharray={`${share * girth} ${girth}`}
      />
    </svg>
  )
}
