import { useEffect } from 'react'
import type { Stop } from '#shared/computers/topology'
import { setRepair, useComputers } from '../../../stores/computers'
import { setRestoreGuide } from '../../../stores/restore-guide'
import { useTimeZone } from '../../../stores/terminal'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { JoinForm } from '../../../ui/join-form'
import { toggleOverlay } from '../../../ui/overlay'
import { appText } from '../../../ui/text'
import { keptOutText, standstillText } from '../../../ui/text/later'
import { AddressForm } from './address-form'
import { needsCode, stopWords } from './stop-words'
import { TakeOverCard, useTakeOver } from './take-over-card'
import { UnlockForm } from './unlock-form'

const text = standstillText

/** How long a manager's password keeps the till unlocked. */
const unlockedMs = 15 * 60_000

/**
 * The options for recovering from an outage. They fill the window, because the session may end and the till may stop
 * during recovery.
 */
export function RepairScreen() {
  const { topology, repair } = useComputers()
  const timeZone = useTimeZone()
  const takeOver = useTakeOver()
  const isUnlocked = repair === 'unlocked'
  useEffect(() => {
    if (!isUnlocked) return
    const timer = setTimeout(() => setRepair('locked'), unlockedMs)
    return () => clearTimeout(timer)
  }, [isUnlocked])
  if (!topology?.stop) return null
  // This computer looks for the other computers first, and only then reports that it is failing over.
  const stop: Stop = takeOver.busy ? { is: 'taking-over' } : topology.stop
  const address = topology.computers.find(({ isThis }) => isThis)?.address
  const code = (
    <Card title={keptOutText.code}>
      <JoinForm startsAgain />
    </Card>
  )
  return (
    <main className="h-full overflow-y-auto p-6">
      <div className="mx-auto grid w-full max-w-240 grid-cols-2 items-start gap-4">
        <header className="col-span-2 flex items-start gap-2">
          <div className="grow">
            <h1 className="font-bold text-[28px] leading-9 tracking-[-0.02em]">{text.title}</h1>
            <p role="status" className="text-ink-soft">
              {/* For a failover the other computer must be switched off, so hide the advice to switch it on. */}
              {!(isUnlocked && stop.is === 'switch-on') && stopWords({ topology, stop }, timeZone).says}
            </p>
          </div>
          <Button kind="quiet" onClick={() => toggleOverlay('help')}>
            {appText.help}
          </Button>
          <Button onClick={() => setRepair(null)}>{text.back}</Button>
        </header>
        {needsCode(stop) ? (
          code
        ) : (
          <>
            <div className="grid gap-4">
              {!isUnlocked && <UnlockForm />}
              {isUnlocked && topology.isShared && <TakeOverCard {...{ topology, stop }} action={takeOver} />}
              {isUnlocked && !takeOver.busy && <RestoreCard />}
            </div>
            <div className="grid gap-4">
              {(topology.isShared || isUnlocked) && <AddressForm isShared={topology.isShared} />}
              {address && <p className="px-4 text-ink-soft">{text.ownAddress(address)}</p>}
              {isUnlocked && !takeOver.busy && code}
            </div>
          </>
        )}
      </div>
    </main>
  )
}

function RestoreCard() {
  return (
    <Card title={text.restore.title}>
      <div className="grid justify-items-start gap-3 p-4">
        <p className="text-ink-soft">{text.restore.about}</p>
        <Button onClick={() => setRestoreGuide({})}>{text.restore.go}</Button>
      </div>
    </Card>
  )
}
