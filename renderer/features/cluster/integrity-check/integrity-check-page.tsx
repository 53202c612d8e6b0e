import { ShieldCheck } from 'lucide-react'
import type { IntegrityCheckState } from '#shared/cluster/integrity-check-contract'
import { useIntegrityCheck } from '../../../stores/shown-states'
import { terminal } from '../../../transport'
import { Callout } from '../../../ui/banner'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { FailureCallout } from '../../../ui/failure-callout'
import { Page } from '../../../ui/page'
import { integrityCheckText as text } from '../../../ui/text/later'
import { useAction } from '../../../ui/use-action'
import { Progress } from './progress'
import { Result } from './result'

const begin = async () => void (await terminal.integrityCheck.begin({}))
const cancel = async () => void (await terminal.integrityCheck.cancel({}))

/** Checks that nothing was sold twice, lost or miscounted, and explains the result. The last result stays visible. */
export function IntegrityCheckPage() {
  const now = useIntegrityCheck()
  const beginning = useAction(begin)
  const stopping = useAction(cancel)
  const failed = now?.failed && text.failed[now.failed]
  return (
    <Page
      title={text.title}
      intro={text.intro}
      actions={
        now?.running ? (
          <Button busy={stopping.busy} onClick={() => void stopping.run()}>
            {text.stop}
          </Button>
        ) : (
          <Button kind="primary" busy={beginning.busy} onClick={() => void beginning.run()}>
            {text.begin}
          </Button>
        )
      }
    >
      <FailureCallout state={beginning.state} />
      <FailureCallout state={stopping.state} />
      {failed && (
        <Callout tone="warn" title={failed.title}>
          {failed.next}
        </Callout>
      )}
      {now?.result && <Result result={now.result} running={now.running} />}
      {now && !now.result && <NeverProved running={now.running} />}
    </Page>
  )
}

function NeverProved({ running }: Pick<IntegrityCheckState, 'running'>) {
  return (
    <Card className="min-h-0 grow place-content-center p-8 text-center">
      <span className="mb-1.5 grid justify-items-center text-ink-off">
        <ShieldCheck size={28} strokeWidth={1.5} aria-hidden />
      </span>
      {running ? (
        <Progress {...running} className="mx-auto mb-2 w-120" />
      ) : (
        <p className="text-label">{text.never}</p>
      )}
      <p className="mx-auto w-120 text-ink-soft">{text.neverBody}</p>
    </Card>
  )
}
