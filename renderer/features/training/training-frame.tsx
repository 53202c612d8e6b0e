import { FlaskConical, GraduationCap } from 'lucide-react'
import { type ReactNode, useEffect } from 'react'
import { useSession } from '../../stores/session'
import { useTimeZone } from '../../stores/terminal'
import { leaveTraining, useTraining } from '../../stores/training'
import { testCopy } from '../../transport/training-memory'
import { Button } from '../../ui/button'
import { fullMoment } from '../../ui/dates'
import { Kbd } from '../../ui/kbd'
import { PlainPage } from '../../ui/plain-page'
import { trainingText } from '../../ui/text/later'
import { usePageKeys } from '../../ui/use-page-keys'

const text = testCopy ? trainingText.backup : trainingText
const Icon = testCopy ? FlaskConical : GraduationCap

/** In training mode and in a backup's test copy, marks the window title and everything that the page shows or prints. */
export function TrainingFrame({ children }: { children: ReactNode }) {
  const isOver = useTraining(state => state.isOver)
  const isSignedOut = useSession(state => state.status === 'signed-out')
  const timeZone = useTimeZone()
  /** Only a test copy has its own sign-in screen. */
  const hasLeft = isSignedOut && !testCopy
  const describe = trainingText.backup[isSignedOut ? 'signIn' : 'of']
  usePageKeys({ 'Alt+Q': leaveTraining })
  useEffect(() => {
    document.title = text.mark
  }, [])
  useEffect(() => {
    if (hasLeft) void leaveTraining()
  }, [hasLeft])
  return (
    <div className="flex h-full flex-col print:block print:h-auto">
      <section
        aria-label={text.name}
        className="flex h-7 shrink-0 items-center gap-2.5 bg-training px-4 text-on-training print:hidden"
      >
        <Icon size={17} aria-hidden className="shrink-0" />
        <strong className="text-panel uppercase tracking-widest">{text.name}</strong>
        <span className="grow truncate">
          {testCopy ? describe(fullMoment(testCopy.takenAt, timeZone)) : trainingText.nothingIsReal}
        </span>
        <button
          type="button"
          aria-keyshortcuts="Alt+Q"
          className="flex shrink-0 items-center gap-1.5 text-label outline-current hover:underline"
          onClick={() => void leaveTraining()}
        >
          {text.leave}
          <Kbd onFill>Alt Q</Kbd>
        </button>
      </section>
      <div className="min-h-0 grow">{isOver ? <Over /> : !hasLeft && children}</div>
      <div className="pointer-events-none fixed inset-0 z-50 grid place-items-center border-3 border-training">
        <p className="-rotate-30 hidden text-change text-training/30 print:block">{text.mark}</p>
      </div>
    </div>
  )
}

/** The window does not leave training automatically, so that a user who thinks they are practising never makes a real sale. */
function Over() {
  return (
    <PlainPage title={text.over.title}>
      <p className="max-w-[56ch] text-ink-soft">{text.over.body}</p>
      <Button kind="primary" keys="Alt Q" onClick={() => void leaveTraining()}>
        {text.over.sell}
      </Button>
    </PlainPage>
  )
}
