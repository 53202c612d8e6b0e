import { CircleAlert } from 'lucide-react'
import { Link } from 'wouter'
import type { OnlineShopSetup, OnlineShopState } from '#shared/shop/staff-contract'
import { settingsPath } from '../../declared/feature'
import { useTerminal } from '../../stores/terminal'
import { terminal } from '../../transport'
import { Callout } from '../../ui/banner'
import { Button } from '../../ui/button'
import { Card } from '../../ui/card'
import { Tag } from '../../ui/chip'
import { ConfirmPrompt, confirmIfNeeded } from '../../ui/confirm-prompt'
import { FailureCallout } from '../../ui/failure-callout'
import { stripePath } from '../../ui/paths'
import { onlineShopText, programsText } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'
import { useOpenShop } from './use-open-shop'

const text = onlineShopText.status
const setUpAt = { stripe: stripePath, email: settingsPath('mail'), legal: '/manage/settings/branding' }

/** Switches the shop on and off, and lists what it still needs. */
export function StatusCard({ shop, setup }: { shop: OnlineShopState; setup: OnlineShopSetup }) {
  const { settings, localAddress, problem } = shop
  const { missing } = setup
  const till = settings.terminalId ? setup.till : undefined
  const here = useTerminal(({ welcome }) => welcome?.terminalId)
  const isDemo = useTerminal(({ welcome }) => Boolean(welcome?.demoUsers.length))
  const opening = useOpenShop()
  const { state, busy, run } = useAction(async (change: Partial<typeof settings>) => {
    await terminal.onlineShop.set({ seen: settings, wanted: { ...settings, ...change } })
  })
  const is = !till ? 'off' : !till.isRunning || problem ? 'down' : settings.isPaused ? 'paused' : 'on'
  const isHere = settings.terminalId === here
  return (
    <Card
      title={text.title}
      aside={
        <Tag tone={({ on: 'ok', paused: 'warn', off: 'neutral', down: 'warn' } as const)[is]}>
          {text.is[is]}
        </Tag>
      }
    >
      <div className="grid gap-3 p-4">
        <p>{!till ? text.whenOn : till.isRunning ? text.servedBy(till.name) : text.tillIsOff(till.name)}</p>
        {problem && <Callout tone="warn" title={programsText.server.problems[problem]} />}
        {missing.length > 0 && (
          <ul aria-label={text.missing} className="grid gap-1.5">
            {missing.map(need => (
              <li key={need} className="flex gap-2 text-ink-soft">
                <CircleAlert size={16} aria-hidden className="mt-0.5 shrink-0 text-warn" />
                <span>
                  {text.needs[need]}{' '}
                  {need !== 'address' && (
                    <Link href={setUpAt[need]} className="text-accent underline">
                      {text.setUp[need]}
                    </Link>
                  )}
                </span>
              </li>
            ))}
          </ul>
        )}
        <FailureCallout state={state} />
        {opening.problem && <Callout tone="warn" title={opening.problem} />}
        <div className="flex flex-wrap gap-2">
          {(isDemo || localAddress || (is === 'on' && settings.address)) && (
            <Button busy={opening.busy} onClick={() => void opening.open()}>
              {onlineShopText.open}
            </Button>
          )}
          {till && !isHere && <Button onClick={() => void run({ terminalId: here })}>{text.move}</Button>}
          {till && (
            <Button onClick={({ detail }) => detail < 2 && void run({ isPaused: !settings.isPaused })}>
              {settings.isPaused ? text.resume : text.pause}
            </Button>
          )}
          <Button
            kind={till ? 'quiet' : 'primary'}
            busy={busy}
            onClick={() =>
              confirmIfNeeded(till && text.offQuestion, () => run({ terminalId: till ? undefined : here }))
            }
          >
            {till ? text.switchOff : text.switchOn}
          </Button>
        </div>
        <ConfirmPrompt only={text.offQuestion} answers={text.offAnswers} />
      </div>
    </Card>
  )
}
