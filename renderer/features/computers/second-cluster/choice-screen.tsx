import { useState } from 'react'
import type { KeptCluster, SecondCluster } from '#shared/computers/second-cluster'
import { useComputers } from '../../../stores/computers'
import { setRestoreGuide } from '../../../stores/restore-guide'
import { setChoosingCluster, useSecondCluster } from '../../../stores/second-cluster'
import { useUser } from '../../../stores/session'
import { terminal } from '../../../transport'
import { Callout } from '../../../ui/banner'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { Tag } from '../../../ui/chip'
import { ConfirmPrompt, confirmIfNeeded } from '../../../ui/confirm-prompt'
import { FailureCallout } from '../../../ui/failure-callout'
import { TextField } from '../../../ui/field'
import { useHelpTopic } from '../../../ui/help-topic'
import { JoinForm } from '../../../ui/join-form'
import { toggleOverlay } from '../../../ui/overlay'
import { appText, listOf, signInText } from '../../../ui/text'
import { keptOutText, secondClusterText as text } from '../../../ui/text/later'
import { useAction } from '../../../ui/use-action'
import { useChecked } from '../../../ui/use-form'
import { computersOf, hasGivenWay } from './sides'

/** Lets an admin choose between two clusters of the venue. It fills the window, because the till may not have started. */
export function SecondClusterScreen() {
  const second = useSecondCluster()
  useHelpTopic('operating/after-a-restore#choose-between-two-clusters')
  if (!second) return null
  const isRejoining = hasGivenWay(second)
  const { title, about } = isRejoining ? text.rejoining : second.isStopped ? text.held : text.selling
  return (
    <main className="h-full overflow-y-auto p-6">
      <div className="mx-auto grid w-full max-w-240 grid-cols-1 gap-3">
        <header className="flex items-start gap-2">
          <div role="status" className="grow">
            <h1 className="font-bold text-[28px] leading-9 tracking-[-0.02em]">{title}</h1>
            <p className="text-ink-soft">{about}</p>
          </div>
          <Button kind="quiet" onClick={() => toggleOverlay('help')}>
            {appText.help}
          </Button>
          {!second.isStopped && <Button onClick={() => setChoosingCluster(false)}>{text.back}</Button>}
        </header>
        {/* A new outcome closes the form, which also clears its password. */}
        {!isRejoining && <Choice key={JSON.stringify(second.choice)} second={second} />}
        {second.needsCode && (
          <Card title={keptOutText.code}>
            <p className="px-4 pt-4">{text.needsCode}</p>
            <JoinForm startsAgain />
          </Card>
        )}
      </div>
    </main>
  )
}

const outcomeTones = { waiting: 'info', contradicted: 'danger', agreed: 'ok' } as const

function Choice({ second }: { second: SecondCluster }) {
  const [keep, setKeep] = useState<KeptCluster>()
  const own = useComputers(({ topology }) => topology?.computers)?.filter(({ isOn }) => isOn) ?? []
  const computers = {
    this: own.map(({ name }) => name),
    other: computersOf(second),
  }
  const isSelling = { this: !second.isStopped, other: second.isSelling }
  const { choice } = second
  return (
    <>
      {choice && !keep && (
        <Callout tone={outcomeTones[choice.state]} title={text.chosen[choice.keep](choice.by)}>
          {text.outcomes[choice.state]}
        </Callout>
      )}
      <div className="grid grid-cols-2 gap-3">
        {(['this', 'other'] as const).map(side => (
          <Card
            key={side}
            title={text.sides[side]}
            aside={
              <Tag tone={isSelling[side] ? 'ok' : 'neutral'}>
                {isSelling[side] ? text.isSelling : text.isNotSelling}
              </Tag>
            }
          >
            <div className="grid grow content-between gap-1 px-4 py-3">
              <p className="wrap-anywhere">
                {listOf(computers[side]) || (side === 'this' && text.thisComputer)}
              </p>
              <label className="flex min-h-8 items-center gap-2 text-label">
                <input
                  type="radio"
                  name="keep"
                  checked={keep === side}
                  onChange={() => setKeep(side)}
                  className="size-4 shrink-0 accent-accent-fill"
                />
                {text.keep[side]}
              </label>
            </div>
          </Card>
        ))}
      </div>
      {keep ? (
        <Confirmation keep={keep} stopping={computers[keep === 'this' ? 'other' : 'this']} />
      ) : (
        !choice && <p className="text-ink-soft">{text.which}</p>
      )}
    </>
  )
}

/** @param stopping the computers of the cluster that is not kept */
function Confirmation({ keep, stopping }: { keep: KeptCluster; stopping: string[] }) {
  const user = useUser()
  const where = listOf(stopping) || text.unnamed[keep === 'this' ? 'other' : 'this']
  const [username, setUsername] = useState(user?.role === 'admin' ? user.username : '')
  const [password, setPassword] = useState('')
  const { state, busy, run } = useAction(async () => {
    await terminal.standstill.chooseCluster({ keep, username: username.trim(), password })
    // A restore that started this cluster has no result to show once the cluster is abandoned.
    if (keep === 'other') setRestoreGuide(null)
  })
  const { problems, submit } = useChecked(
    () => ({
      ...(username.trim() === '' && { username: signInText.usernameMissing }),
      ...(password === '' && { password: signInText.passwordMissing }),
    }),
    () => confirmIfNeeded(text.question(where), run),
  )
  return (
    <Card>
      <form onSubmit={submit} noValidate autoComplete="off" className="grid gap-3 p-4">
        <p>{text.consequence(where)}</p>
        <div className="grid grid-cols-[1fr_1fr_auto] items-start gap-3">
          <TextField
            {...{ name: 'username', value: username, onValue: setUsername, error: problems.username }}
            label={text.username}
            maxLength={200}
            autoCapitalize="none"
            spellCheck={false}
          />
          <TextField
            {...{ name: 'password', value: password, onValue: setPassword, error: problems.password }}
            label={signInText.password}
            maxLength={1_000}
            type="password"
          />
          <Button type="submit" kind="danger" busy={busy} className="mt-5.5">
            {text.keep[keep]}
          </Button>
        </div>
        <ConfirmPrompt key={keep} answers={text.answers} />
        <FailureCallout state={state} />
      </form>
    </Card>
  )
}
