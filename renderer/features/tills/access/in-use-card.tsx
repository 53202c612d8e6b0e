import type { AccessState } from '#shared/tills/access-contract'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { accessText } from '../../../ui/text/later'

const text = accessText.inUse

interface InUseCardProps {
  access: AccessState
  busy: boolean
  onKeep(): void
  onForget(): void
  onStartAgain(): void
}

/** Shows the cluster that this till uses now, and the cluster that it will switch to. */
export function InUseCard({ access: { now, next }, busy, onKeep, onForget, onStartAgain }: InUseCardProps) {
  const addresses = (of: NonNullable<AccessState['now']>) =>
    of.isShared ? text.shared : of.endpoints.join(', ')
  const isSame =
    JSON.stringify([now && addresses(now), now?.namespace]) ===
    JSON.stringify([next && addresses(next), next?.namespace])
  return (
    <Card title={text.title} className="shrink-0">
      <div className="flex items-center gap-3 px-4 py-3">
        <div className="min-w-0 grow">
          <p className="truncate">
            <strong className="font-[550]">{now ? addresses(now) : text.own}</strong>
            {now?.username !== undefined && <span className="text-ink-soft"> · {text.as(now.username)}</span>}
          </p>
          <p className={isSame ? 'text-ink-soft' : 'text-warn'}>
            {isSame ? text.same : next ? text.next(addresses(next)) : text.nextOwn}
          </p>
        </div>
        {!isSame && (
          <Button busy={busy} onClick={onStartAgain}>
            {text.startAgain}
          </Button>
        )}
        {now && !next && (
          <Button busy={busy} onClick={onKeep}>
            {text.keep}
          </Button>
        )}
        {next && (
          <Button busy={busy} onClick={onForget}>
            {text.forget}
          </Button>
        )}
      </div>
    </Card>
  )
}
