import { useParams } from 'wouter'
import { isToHandOut, isToPay } from '#shared/pick-ups/pick-up'
import { useStates } from '../../stores/use-states'
import { terminal } from '../../transport'
import { Callout } from '../../ui/banner'
import { Button } from '../../ui/button'
import { KeysWait } from '../../ui/next-screen'
import { decodedPart } from '../../ui/paths'
import { laterText } from '../../ui/text/later'
import { useNow } from '../../ui/use-now'
import { useOwnKeys } from '../../ui/use-own-keys'
import { keysBesideActs as keys } from '../orders/rules/acts'
import { handOut, leave, useActs } from './acts'
import { StateTag } from './state-tag'

const text = laterText.pickUpsText
const open = (orderId: string, signal: AbortSignal) => terminal.pickUps.ofOrder({ orderId }, { signal })

/** Shown on a paid order's page. Hands out its tickets, or leaves them for collection. */
export function OrderLine() {
  const { value, failure } = useStates(open, decodedPart(useParams<{ orderId: string }>().orderId))
  const { run, outcome } = useActs(value)
  const now = useNow(60_000)
  const row = value?.row
  const handing = row && isToHandOut(row) ? () => run(() => handOut(row)) : undefined
  const leaving =
    row?.state === 'collected' || row?.state === 'delivered' ? () => run(() => leave(row)) : undefined
  const root = useOwnKeys({ [keys.handOut]: handing, [keys.leave]: leaving })
  if (value?.hasSpareEnvelope) return <Callout tone="warn" title={text.needless} />
  if (!row || isToPay(row)) return !value && !failure && <KeysWait />
  return (
    <section ref={root} aria-label={text.title} className="grid shrink-0 gap-2">
      <div className="flex items-center gap-2">
        {row.state !== 'delivered' && <StateTag row={row} now={now} />}
        {handing ? (
          <Button kind="primary" keys={keys.handOut} onClick={handing}>
            {text.acts.handOut}
          </Button>
        ) : (
          leaving && (
            <Button size="small" keys={keys.leave} onClick={leaving}>
              {row.collected ? text.acts.putBack : text.acts.leave}
            </Button>
          )
        )}
      </div>
      {outcome}
    </section>
  )
}
