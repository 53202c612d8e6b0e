import { useEffect, useRef } from 'react'
import type { Stop, Topology } from '#shared/computers/topology'
import { isRefusal } from '#shared/contract/refusals'
import { setRepair, useComputers } from '../../../stores/computers'
import { setRestoreGuide } from '../../../stores/restore-guide'
import { useTimeZone } from '../../../stores/terminal'
import { terminal } from '../../../transport'
import { Callout } from '../../../ui/banner'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { clockTime, dayAndTime, venueNow } from '../../../ui/dates'
import { FailureCallout } from '../../../ui/failure-callout'
import { TextField } from '../../../ui/field'
import { JoinForm } from '../../../ui/join-form'
import { toggleOverlay } from '../../../ui/overlay'
import { Spinner } from '../../../ui/spinner'
import { appText, signInText } from '../../../ui/text'
import { keptOutText, standstillText as text } from '../../../ui/text/later'
import { useAction } from '../../../ui/use-action'
import { useForm } from '../../../ui/use-form'
import { namesOf, votersOf } from '../way'
import { AddressForm } from './address-form'
import { needsCode, stopWords } from './stop-words'
import type { StandstillState } from './use-standstill'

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

const useTakeOver = () => useAction(takeOver)

/** Offers to fail over to this computer, or names the computer where a failover is possible. */
function TakeOverCard({
  topology,
  stop,
  action,
}: StandstillState & { action: ReturnType<typeof useTakeOver> }) {
  const { heir } = topology
  const { state, run } = action
  return (
    <Card title={text.takeOver.title}>
      <div className="grid gap-3 p-4">
        {stop.is === 'taking-over' ? (
          <p className="flex items-center gap-2">
            <Spinner />
            {text.takingOver}
          </p>
        ) : heir?.isThis ? (
          <Decision topology={topology} onGo={() => void run()} />
        ) : (
          <p>{heir ? text.takeOver.there(heir.name) : text.takeOver.nobody}</p>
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
        <Callout tone="warn" title={text.takeOver.look(silent)}>
          {text.takeOver.twice(silent)}
        </Callout>
      )}
      <p>
        {text.takeOver.has(until && dayAndTime(until, venueNow(), timeZone, clockTime))}{' '}
        {isAnySilent && text.takeOver.missing(silent)}
      </p>
      <Button kind="danger" size="touch" onClick={onGo}>
        <span className="line-clamp-2 whitespace-normal">
          {isAnySilent ? text.takeOver.go(silent) : text.takeOver.goOn}
        </span>
      </Button>
    </>
  )
}

/** Asks for a manager's password, which the till checks without the cluster. */
function UnlockForm() {
  const password = useRef<HTMLInputElement>(null)
  const { field, action, submit } = useForm({
    blank: () => ({ username: '', password: '' }),
    problemsOf: draft => ({
      ...(draft.username.trim() === '' && { username: signInText.usernameMissing }),
      ...(draft.password === '' && { password: signInText.passwordMissing }),
    }),
    async send(draft) {
      await terminal.standstill.unlock({ ...draft, username: draft.username.trim() })
      setRepair('unlocked')
    },
    onFailed: () => password.current?.select(),
  })
  return (
    <Card title={text.unlock.title}>
      <form onSubmit={submit} noValidate autoComplete="off" className="grid gap-3 p-4">
        <p className="text-ink-soft">{text.unlock.about}</p>
        <TextField
          {...field('username')}
          label={signInText.username}
          maxLength={200}
          autoCapitalize="none"
          spellCheck={false}
          autoFocus
        />
        <TextField
          {...field('password')}
          label={signInText.password}
          maxLength={1_000}
          type="password"
          ref={password}
        />
        <FailureCallout state={action.state} />
        <Button type="submit" kind="primary" keys="Enter" busy={action.busy}>
          {text.unlock.submit}
        </Button>
      </form>
    </Card>
  )
}
