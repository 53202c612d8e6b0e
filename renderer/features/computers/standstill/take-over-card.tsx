import type { Topology } from '#shared/computers/topology'
import { isRefusal } from '#shared/contract/refusals'
import { setRepair } from '../../../stores/computers'
import { useTimeZone } from '../../../stores/terminal'
import { terminal } from '../../../transport'
import { Callout } from '../../../ui/banner'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { clockTime, dayAndTime } from '../../../ui/dates'
import { FailureCallout } from '../../../ui/failure-callout'
import { Spinner } from '../../../ui/spinner'
import { standstillText } from '../../../ui/text/later'
import { useAction } from '../../../ui/use-action'
import { namesOf, votersOf } from '../way'
import type { StandstillState } from './use-standstill'

const text = standstillText.takeOver

async function takeOver(): Promise<void> {
  try {
    await terminal.standstill.takeOver()
    setRepair(null)
  } catch (failure) {
    // The till has locked again, which happens when it reconnects.
    if (isRefusal(failure, 'FORBIDDEN') || isRefusal(failure, 'NOT_SIGNED_IN')) setRepair('locked')
    throw failure
  }
}

export const useTakeOver = () => useAction(takeOver)

/** Offers to fail over to this computer, or names the computer where a failover is possible. */
export function TakeOverCard({
  topology,
  stop,
  action,
}: StandstillState & { action: ReturnType<typeof useTakeOver> }) {
  const { heir } = topology
  const { state, run } = action
  return (
    <Card title={text.title}>
      <div className="grid gap-3 p-4">
        {stop.is === 'taking-over' ? (
          <p className="flex items-center gap-2">
            <Spinner />
            {standstillText.takingOver}
          </p>
        ) : heir?.isThis ? (
          <Decision topology={topology} onGo={() => void run()} />
        ) : (
          <p>{heir ? text.there(heir.name) : text.nobody}</p>
        )}
        <FailureCallout state={state} />
      </div>
    </Card>
  )
}

function Decision({ topology, onGo }: { topology: Topology; onGo(): void }) {
  const timeZone = useTimeZone()
  const until = topology.heir?.until
  const silent = namesOf(votersOf(topology).filter(({ isOn }) => !isOn))
  const isAnySilent = silent.length > 0
  return (
    <>
      {isAnySilent && (
        <Callout tone="warn" title={text.look(silent)}>
          {text.twice(silent)}
        </Callout>
      )}
      <p>
        {text.has(until && dayAndTime(until, Date.now(), timeZone, clockTime))}{' '}
        {isAnySilent && text.missing(silent)}
      </p>
      <Button kind="danger" size="touch" onClick={onGo}>
        <span className="line-clamp-2 whitespace-normal">{isAnySilent ? text.go(silent) : text.goOn}</span>
      </Button>
    </>
  )
}
