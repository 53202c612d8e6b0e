import { Database, DatabaseZap } from 'lucide-react'
import type { ReactNode } from 'react'
import type { WarehouseState } from '#shared/reports/contract'
import { rebuildReportingCopy } from '../../stores/reporting-copy'
import { Button } from '../../ui/button'
import { FailureCallout } from '../../ui/failure-callout'
import { Meter } from '../../ui/meter'
import { reportsText } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'

const text = reportsText.copy
/** The total includes only orders, so the progress bar leaves room for the other records. */
const ordersShare = 0.8

/** Explains why reports are unavailable: the reporting copy is still being built, or has failed. */
export function CopyState({ state }: { state: Exclude<WarehouseState, { phase: 'live' }> }) {
  if (state.phase === 'failed') return <Failed problem={state.problem} />
  // Opening usually takes a moment, so the message is delayed to avoid a flash.
  if (state.phase === 'opening')
    return (
      <Said icon={<Database size={28} strokeWidth={1.5} aria-hidden />} title={text.opening} isLate>
        {text.sellingGoesOn}
      </Said>
    )
  const { done, total } = state
  return (
    <Said icon={<Database size={28} strokeWidth={1.5} aria-hidden />} title={text.making}>
      <Meter
        share={total === 0 ? 0 : (ordersShare * done) / total}
        tone="accent"
        className="mx-auto my-3 w-64"
      />
      <span className="figures block text-ink-soft">{text.progress(done)}</span>
      {text.sellingGoesOn}
    </Said>
  )
}

function Failed({ problem }: { problem: string }) {
  const { state, busy, run } = useAction(rebuildReportingCopy)
  return (
    <Said icon={<DatabaseZap size={28} strokeWidth={1.5} aria-hidden />} title={text.failed}>
      {text.failedBody}
      <span className="my-3 block">
        <Button kind="primary" busy={busy} onClick={() => void run()}>
          {text.rebuild}
        </Button>
      </span>
      <FailureCallout state={state} />
      <details className="text-left">
        <summary className="text-center">{text.details}</summary>
        <code className="mt-1 block break-words rounded-control bg-sunken p-2 font-mono">{problem}</code>
      </details>
    </Said>
  )
}

interface StatusMessageProps {
  icon: ReactNode
  title: string
  /** Show the message only after a short delay. */
  isLate?: boolean
  children: ReactNode
}

function Said({ icon, title, isLate = false, children }: StatusMessageProps) {
  return (
    <div className={`grid h-full place-content-center p-6 ${isLate ? 'animate-appear' : ''}`}>
      <div role="status" className="w-110 text-center">
        <span className="mb-1.5 grid justify-items-center text-ink-off">{icon}</span>
        <h1 className="text-label">{title}</h1>
        <div className="text-ink-faint text-meta">{children}</div>
      </div>
    </div>
  )
}
