import { type PropsWithChildren, useState } from 'react'
import { setRepair } from '../../../stores/computers'
import { useTimeZone } from '../../../stores/terminal'
import { terminal } from '../../../transport'
import { Banner } from '../../../ui/banner'
import { Brand } from '../../../ui/brand'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { FailureCallout } from '../../../ui/failure-callout'
import { JoinForm } from '../../../ui/join-form'
import { keptOutText, standstillText } from '../../../ui/text/later'
import { useAction } from '../../../ui/use-action'
import { Picture } from '../picture/picture'
import { isPassing, needsCode, stopWords } from './stop-words'
import type { StandstillState } from './use-standstill'

const text = standstillText

/** The outage banner, shown above the sign-in page and every staff screen. */
export function StopBanner({ topology, stop, children }: PropsWithChildren<StandstillState>) {
  const { says, more, link } = stopWords({ topology, stop }, useTimeZone())
  return (
    <Banner tone={isPassing(stop) ? 'warn' : 'danger'} title={says}>
      <p>
        {text.stopped} {more} {link && <RepairLink words={link} />}
      </p>
      {children}
      {stop.is === 'asking' && <Answers names={stop.names} />}
    </Banner>
  )
}

/** The outage screen, shown when the outage prevents a till from starting. */
export function StopScreen({ topology, stop }: StandstillState) {
  const { says, more, link } = stopWords({ topology, stop }, useTimeZone())
  return (
    <main className="grid h-full content-center-safe overflow-y-auto p-8">
      <div className="mx-auto grid w-full max-w-190 grid-cols-1 gap-4">
        <Brand />
        <div role="status">
          <h1 className="font-bold text-[28px] leading-9 tracking-[-0.02em]">{says}</h1>
          <p className="mt-1 text-ink-soft">{more}</p>
        </div>
        {stop.is === 'asking' && <Answers names={stop.names} />}
        {needsCode(stop) ? (
          <Card title={keptOutText.code}>
            <JoinForm startsAgain />
          </Card>
        ) : (
          <>
            {topology.computers.length > 1 && (
              <Card className="overflow-hidden">
                <Picture topology={topology} />
              </Card>
            )}
            <p>{link && <RepairLink words={link} />}</p>
          </>
        )}
      </div>
    </main>
  )
}

function RepairLink({ words }: { words: string }) {
  return (
    <button
      type="button"
      className="text-left text-ink text-meta underline"
      onClick={() => setRepair('locked')}
    >
      {words}
    </button>
  )
}

const sellHere = async () => void (await terminal.standstill.sellHere())

/** Asks whether the venue has resumed sales on another computer. Choosing to wait has no side effects, so it can be undone. */
function Answers({ names }: { names: string[] }) {
  const [waits, setWaits] = useState(false)
  const { state, busy, run } = useAction(sellHere)
  return (
    <div className="mt-1.5 flex flex-wrap items-center gap-2">
      {waits && <p className="text-ink text-label">{text.switchOn(names)}</p>}
      <Button onClick={() => setWaits(!waits)}>{waits ? text.askAgain : text.wait(names)}</Button>
      {!waits && (
        <Button kind="danger" busy={busy} onClick={() => void run()}>
          {text.sellHere}
        </Button>
      )}
      <FailureCallout state={state} />
    </div>
  )
}
