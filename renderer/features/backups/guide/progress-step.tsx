import { Check } from 'lucide-react'
import { useEffect, useState } from 'react'
import { useLocation } from 'wouter'
import { type RestoreProgress, restoreStep } from '#shared/backups/restoring'
import { isRefusal } from '#shared/contract/refusals'
import { setRestoreGuide } from '../../../stores/restore-guide'
import { useUser } from '../../../stores/session'
import { isCallFailure, pause, terminal } from '../../../transport'
import { Callout } from '../../../ui/banner'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { backupsPath, outboxPath } from '../../../ui/paths'
import { Spinner } from '../../../ui/spinner'
import { worded } from '../../../ui/text'
import { restoreText as text } from '../../../ui/text/later'
import { Frame } from './frame'

const askEveryMs = 500

/** Polls for progress, because no feed survives the till's restart. The result keeps changing as more tills report their sales. */
function useProgress(restoreId: string): RestoreProgress {
  const [progress, setProgress] = useState<RestoreProgress>({ is: 'running', step: 'checking' })
  useEffect(() => {
    const over = new AbortController()
    async function follow() {
      for (; !over.signal.aborted; await pause(askEveryMs, over.signal))
        await terminal.rescue.progress({ restoreId }).then(
          next => setProgress(last => (last.is === 'done' && next.is !== 'done' ? last : next)),
          (error: unknown) => {
            // The application has restarted in the meantime. The Backups page shows the outcome of the restore.
            if (isRefusal(error, 'NOT_FOUND')) setRestoreGuide(null)
            else if (!isCallFailure(error)) throw error
          },
        )
    }
    void follow()
    return () => over.abort()
  }, [restoreId])
  return progress
}

export function ProgressStep({ folder, restoreId }: { folder: string | undefined; restoreId: string }) {
  const progress = useProgress(restoreId)
  return (
    <Frame stage={progress.is === 'running' ? 'progress' : 'result'}>
      <Card className="gap-4 p-4">
        {progress.is === 'running' && <Steps {...progress} />}
        {progress.is === 'done' && <Result {...progress} />}
        {progress.is === 'failed' && (
          <>
            <Callout
              tone="danger"
              title={progress.reason === 'stopped' ? text.result.stopped : text.result.failed}
            >
              {worded(progress.detail)}
            </Callout>
            <div className="flex gap-2">
              <Button kind="primary" onClick={() => setRestoreGuide({ folder })}>
                {text.another}
              </Button>
              <Button onClick={() => setRestoreGuide(null)}>{text.result.close}</Button>
            </div>
          </>
        )}
      </Card>
    </Frame>
  )
}

function Steps({ step }: Extract<RestoreProgress, { is: 'running' }>) {
  const reached = restoreStep.options.indexOf(step)
  return (
    <>
      <p className="text-panel">{text.progress.about}</p>
      <ol className="grid gap-2.5">
        {restoreStep.options.map((one, at) => (
          <li key={one} className="flex items-center gap-2.5">
            <span className="flex w-4">
              {at < reached && <Check size={16} aria-hidden className="text-ok" />}
              {at === reached && <Spinner />}
            </span>
            <span className={at === reached ? 'font-semibold' : 'text-ink-soft'}>
              {text.progress.steps[one]}
            </span>
          </li>
        ))}
      </ol>
      <p role="status" className="sr-only">
        {text.progress.steps[step]}
      </p>
    </>
  )
}

function Result({
  cameBack,
  toDecide,
  awaited,
  uncertainMail = 0,
}: Extract<RestoreProgress, { is: 'done' }>) {
  const [, navigate] = useLocation()
  const user = useUser()
  const isOpen = toDecide + awaited.length > 0
  function leave(path: string | undefined) {
    if (path) navigate(path)
    setRestoreGuide(null)
  }
  return (
    <>
      <h2 className="text-title">{text.result.title}</h2>
      <Callout
        tone={isOpen ? 'warn' : 'ok'}
        title={text.result.counts(cameBack, toDecide, awaited.length > 0)}
      >
        {!isOpen && text.result.sell}
        {toDecide > 0 && <p>{text.result.locked}</p>}
        {awaited.length > 0 && <p>{text.result.awaited(awaited)}</p>}
        {awaited.length > 0 && <p className="pt-1">{text.result.paper}</p>}
      </Callout>
      {uncertainMail > 0 && (
        <Callout tone="warn" title={text.result.mail(uncertainMail)}>
          {text.result.mailMore}
        </Callout>
      )}
      {!user && <p className="text-ink-soft">{text.result.signIn}</p>}
      <div className="flex gap-2">
        <Button kind="primary" onClick={() => leave(isOpen ? backupsPath : undefined)}>
          {isOpen ? text.result.toList : text.result.close}
        </Button>
        {uncertainMail > 0 && <Button onClick={() => leave(outboxPath)}>{text.result.toOutbox}</Button>}
      </div>
    </>
  )
}
