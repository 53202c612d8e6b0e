import { useWindow } from '../state/visit'
import type { KioskError } from '../troubles'
import { text } from '../words'

/** What happened, what to do, and what to tell the staff. */
export function TroubleWords({ trouble: { what, next, code } }: { trouble: KioskError }) {
  return (
    <p className="min-w-0 grow">
      <strong className="font-semibold">{what}</strong> {next} {code && <StaffCode code={code} />}
    </p>
  )
}

export function StaffCode({ code }: { code: string }) {
  const device = useWindow(state => state.welcome?.deviceName)
  return <span className="inline-block font-mono text-ink-soft">{text.forStaff(code, device)}</span>
}
