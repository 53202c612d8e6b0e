import { useState } from 'react'
import { Refusal } from '#shared/contract/refusals'
import type { StripeSetup } from '#shared/stripe/contract'
import type { PaymentTestProgress } from '#shared/stripe/payment-test'
import { modeOfKey } from '#shared/stripe/stripe'
import { useStates } from '../../stores/use-states'
import { terminal } from '../../transport'
import { Callout } from '../../ui/banner'
import { Button } from '../../ui/button'
import { Card } from '../../ui/card'
import { Tag } from '../../ui/chip'
import { CopyButton } from '../../ui/copy-button'
import { FailureCallout } from '../../ui/failure-callout'
import { TextField } from '../../ui/field'
import { QrCode } from '../../ui/qr-code'
import { Spinner } from '../../ui/spinner'
import { worded } from '../../ui/text'
import { laterText } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'
import { useChecked } from '../../ui/use-form'

const text = laterText.paymentTestText
const tones = { ok: 'ok', warning: 'warn', failed: 'danger' } as const
const open = (_: string, signal: AbortSignal) => terminal.paymentTest.state(undefined, { signal })

/** Runs the payment test, which must pass before the venue's first live key. */
export function PaymentTestCard({ setup }: { setup: StripeSetup }) {
  const test = useStates(open, '').value?.test
  const [key, setKey] = useState('')
  const start = useAction(async (input: { key?: string }) => void (await terminal.paymentTest.start(input)))
  const stop = useAction(async () => void (await terminal.paymentTest.stop()))
  const { problems, submit } = useChecked(
    () => (modeOfKey(key.trim()) === 'test' ? {} : { testKey: text.needsTestKey }),
    () => start.run({ key }),
  )
  const isRunning = test?.is === 'running'
  return (
    <Card title={text.title} aside={setup.provenAt && <Tag tone="ok">{text.hasPassed}</Tag>}>
      <form className="grid gap-3 p-4" onSubmit={submit}>
        <p>{text.intro}</p>
        {!isRunning && (
          <TextField
            label={text.key}
            name="testKey"
            type="password"
            autoComplete="off"
            maxLength={300}
            value={key}
            onValue={setKey}
            hint={text.keyHint}
            error={problems.testKey}
          />
        )}
        {test && <Progress test={test} />}
        <FailureCallout state={isRunning ? stop.state : start.state} />
        <div className="flex items-center justify-end gap-2">
          {isRunning && (
            <>
              <p role="status" className="flex grow items-center gap-2">
                <Spinner />
                {text.running}
              </p>
              <Button onClick={() => void stop.run()}>{text.stop}</Button>
            </>
          )}
          {!isRunning && setup.isPractice && (
            <Button onClick={() => void start.run({})}>{text.simulate}</Button>
          )}
          {!isRunning && (
            <Button
              type="submit"
              kind={setup.provenAt || setup.isPractice ? 'plain' : 'primary'}
              busy={start.busy}
            >
              {text.start}
            </Button>
          )}
        </div>
      </form>
    </Card>
  )
}

function Progress({ test }: { test: PaymentTestProgress }) {
  return (
    <>
      <ul className="grid gap-1 empty:hidden">
        {test.checks.map(({ name, status, differences }) => (
          <li key={name} className="grid grid-cols-[1fr_auto] items-center gap-x-3">
            {text.checks[name]}
            <Tag tone={tones[status]}>{text.status[status]}</Tag>
            {differences.map(({ what, expected, found }) => (
              <p key={what} className="col-span-2 select-text font-mono text-ink-soft text-meta">
                {text.difference(what, expected, found)}
              </p>
            ))}
          </li>
        ))}
      </ul>
      {test.links.length > 0 && <Callout tone="info" title={text.pay} />}
      {test.links.map(({ name, url }) => (
        <div key={name} className="flex items-center gap-3">
          <QrCode code={url} size="size-28 shrink-0" />
          {/* The desktop application opens no other sites. */}
          <a
            href={'ticketcd' in window ? undefined : url}
            target="_blank"
            rel="noreferrer"
            className="min-w-0 select-text break-all font-mono [&[href]]:text-accent [&[href]]:underline"
          >
            {url}
          </a>
          <CopyButton text={url} label={text.copy} done={text.copied} />
        </div>
      ))}
      <Result test={test} />
    </>
  )
}

function Result({ test: { is, against, checks, refusal, problem } }: { test: PaymentTestProgress }) {
  if (is === 'stopped' || is === 'timed-out') return <Callout tone="warn" title={text[is]} />
  if (refusal) {
    const failure = new Refusal(refusal.code as 'STRIPE_FAILED', refusal.data as never)
    return <FailureCallout state={{ status: 'failed', failure }} />
  }
  if (is === 'failed' || is === 'unfinished')
    return (
      <Callout tone="danger" title={text[is]}>
        {problem ? worded(problem) : text.failedNext}
      </Callout>
    )
  if (against === 'simulation')
    return (
      <Callout tone="info" title={text.onlySimulation}>
        {is === 'passed' && text.simulationPassed}
      </Callout>
    )
  return (
    is === 'passed' && (
      <Callout tone="ok" title={text.passed}>
        {checks.some(({ status }) => status === 'warning') && text.warned}
      </Callout>
    )
  )
}
