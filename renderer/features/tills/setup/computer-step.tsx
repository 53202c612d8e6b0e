import { useEffect, useState } from 'react'
import type { ComputerReadiness } from '#shared/cluster/readiness-contract'
import { useTimeZone } from '../../../stores/terminal'
import { terminal } from '../../../transport'
import { Callout } from '../../../ui/banner'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { dayAndYear, timeOfDay } from '../../../ui/dates'
import { FailureCallout } from '../../../ui/failure-callout'
import { setupText } from '../../../ui/text/later'
import { useAction } from '../../../ui/use-action'
import { useNow } from '../../../ui/use-now'

const text = setupText.computer

/** Shows problems with this computer's clock, disk and firewall, and how to fix them. */
export function ComputerStep() {
  const [computer, setComputer] = useState<ComputerReadiness>()
  const { state, busy, run } = useAction(async () => setComputer(await terminal.readiness.computer({})))
  useEffect(() => void run(), [run])
  return (
    <Card
      title={setupText.steps.computer}
      aside={
        <Button size="small" busy={busy} onClick={() => void run()}>
          {text.again}
        </Button>
      }
    >
      <div className="grid gap-2 p-4">
        <FailureCallout state={state} />
        {computer && <Findings computer={computer} />}
      </div>
    </Card>
  )
}

function Findings({ computer }: { computer: ComputerReadiness }) {
  const { isClockSet, freeBytes, hasRoom, firewall, canStayAwake } = computer
  const now = useNow(10_000)
  const timeZone = useTimeZone()
  const clock = text.clock(`${dayAndYear(now, timeZone)}, ${timeOfDay(now, timeZone)} (${timeZone})`)
  return (
    <>
      {isClockSet === 'unknown' ? (
        <Callout tone="info" title={clock}>
          {text.clockIsUnknown}
        </Callout>
      ) : (
        <Callout tone={isClockSet ? 'ok' : 'warn'} title={clock}>
          {isClockSet ? text.clockIsSet : text.clockIsNotSet}
        </Callout>
      )}
      <Callout tone={hasRoom ? 'ok' : 'warn'} title={text.disk(freeBytes)}>
        {hasRoom ? text.diskIsEnough : text.diskIsShort}
      </Callout>
      <Firewall firewall={firewall} />
      {canStayAwake === 'unknown' ? (
        <Callout tone="info" title={text.sleepIsUnknown}>
          {text.sleepIsUnknownNext}
        </Callout>
      ) : (
        <Callout tone="ok" title={text.staysAwake}>
          {text.staysAwakeNext}
        </Callout>
      )}
    </>
  )
}

function Firewall({ firewall }: Pick<ComputerReadiness, 'firewall'>) {
  if (firewall === 'open')
    return (
      <Callout tone="ok" title={text.noFirewall}>
        {text.noFirewallNext}
      </Callout>
    )
  if (firewall === 'unknown')
    return (
      <Callout tone="info" title={text.firewallIsUnknown}>
        {text.firewallIsUnknownNext}
      </Callout>
    )
  const [advice, code] =
    'command' in firewall
      ? [text.firewallCommand, firewall.command]
      : [text.firewallProgram, firewall.program]
  return (
    <Callout tone="warn" title={text.firewall(firewall.name)}>
      {advice}
      <code className="block break-all pt-1 font-mono text-ink">{code}</code>
    </Callout>
  )
}
