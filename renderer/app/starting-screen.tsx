import type { TerminalStatus } from '#shared/base/system-contract'
import { useTerminal } from '../stores/terminal'
import { Brand } from '../ui/brand'
import { startingText as text, worded } from '../ui/text'
import { useNow } from '../ui/use-now'

const slowAfterSeconds = 20

/**
 * Shows the terminal's progress while it starts, but nothing in the first 200 ms. It counts seconds instead of showing a
 * spinner, because without a graphics card an animation takes processor time from the nodes.
 */
export function StartingScreen() {
  const status = useTerminal(state => state.status)
  return (
    <main className="grid h-full animate-appear place-content-center bg-surface p-8">
      <div className="grid w-105 gap-5">
        <Brand />
        <Doing status={status} />
      </div>
    </main>
  )
}

function Doing({ status }: { status: TerminalStatus | undefined }) {
  const now = useNow(1_000)
  const seconds = status ? Math.max(0, Math.floor((now - Date.parse(status.since)) / 1_000)) : 0
  const starting = status?.phase === 'starting'
  const doing = starting ? (status.starting ?? text.preparing) : text.reading
  return (
    <div>
      <h1 className="flex items-baseline gap-2 text-title">
        {text.title}
        <span className="font-normal text-base text-ink-faint">{starting && text.elapsed(seconds)}</span>
      </h1>
      <p role="status" className="mt-1 text-ink-soft">
        {worded(doing)}
      </p>
      {starting && seconds >= slowAfterSeconds && <p className="mt-2 text-ink-faint">{text.slow}</p>}
    </div>
  )
}
