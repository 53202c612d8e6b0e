import { useState } from 'react'
import { Link, useParams } from 'wouter'
import { newId } from '#shared/base/ids'
import { circularLimits, type Readership } from '#shared/notifications/circular'
import { useTimeZone } from '../../stores/terminal'
import { terminal } from '../../transport'
import { Callout } from '../../ui/banner'
import { Button } from '../../ui/button'
import { ConfirmPrompt, confirmIfNeeded } from '../../ui/confirm-prompt'
import { FailureCallout } from '../../ui/failure-callout'
import { TextField } from '../../ui/field'
import { KeysWait } from '../../ui/next-screen'
import { Page } from '../../ui/page'
import { outboxPath } from '../../ui/paths'
import { laterText, mailText } from '../../ui/text/later'
import { TextArea } from '../../ui/text-area'
import { useAction } from '../../ui/use-action'
import { type FormProblems, useChecked } from '../../ui/use-form'
import { useKeptDraft } from '../../ui/use-kept-draft'
import { useRead } from '../../ui/use-latest'
import { whenOf } from '../events/production/overlap-question'
import { BackLink } from '../settings/parts/back-link'
import { Earlier, Preview, Unreached } from './circular-cards'

const text = laterText.circularText
const blank = () => ({ subject: '', text: '' })
type CircularDraft = ReturnType<typeof blank>

/** Lets a manager email all customers of a performance. */
export function CircularPage() {
  const { eventId } = useParams<{ eventId: string }>()
  const timeZone = useTimeZone()
  const { answer, state, run } = useRead(() => terminal.notifications.readership({ eventId }), eventId)
  return (
    <Page
      title={text.title}
      intro={answer && `${answer.event.name} · ${whenOf(answer.event, timeZone)}`}
      before={<BackLink href={`/manage/events/${eventId}`} label={text.back} />}
    >
      <FailureCallout state={state} />
      {answer ? (
        <Writing key={answer.event.eventId} readership={answer} onSent={run} />
      ) : (
        state.status !== 'failed' && <KeysWait />
      )}
    </Page>
  )
}

function problemsOf(draft: CircularDraft): FormProblems {
  const problems: FormProblems = {}
  for (const name of ['subject', 'text'] as const) {
    const { length } = draft[name].trim()
    if (length === 0) problems[name] = text.missing[name]
    if (length > circularLimits[name]) problems[name] = text.tooLong(length - circularLimits[name])
  }
  return problems
}

function Writing({ readership, onSent }: { readership: Readership; onSent(): Promise<void> }) {
  const {
    event: { eventId },
    addresses,
    hasServer,
  } = readership
  const { draft, setDraft, clear } = useKeptDraft(`circular ${eventId}`, blank)
  // The id stays the same while the text is unchanged, so a retry after a lost response sends no duplicates.
  const [operationId, setOperationId] = useState(newId)
  const isSent = readership.earlier.some(({ circularId }) => circularId === operationId)
  const sending = useAction(async () => {
    await terminal.notifications.writeToGuests({ ...draft, eventId, operationId })
    clear()
    await onSent()
  })
  const { problems, submit } = useChecked(
    () => problemsOf(draft),
    () => confirmIfNeeded(text.ask(addresses), sending.run),
  )
  const field = (name: keyof CircularDraft) => ({
    name,
    label: text[name],
    value: draft[name],
    error: problems[name],
    onValue(value: string) {
      setDraft(before => ({ ...before, [name]: value }))
      setOperationId(newId())
    },
  })
  return (
    <div className="-m-1 grid min-h-0 grid-cols-2 items-start gap-4 overflow-y-auto p-1">
      <div className="grid grid-cols-1 gap-3">
        {addresses === 0 && <Callout tone="warn" title={text.nobody} />}
        {!hasServer && (
          <Callout tone="warn" title={mailText.outbox.noServer}>
            {mailText.outbox.noServerNext}
          </Callout>
        )}
        <form noValidate onSubmit={submit} className="grid gap-3">
          <TextField {...field('subject')} autoFocus />
          <TextArea {...field('text')} rows={7} hint={text.hint} />
          <ConfirmPrompt answers={text.answers} />
          <FailureCallout state={sending.state} />
          {isSent && (
            <Callout tone="ok" title={text.sent}>
              <Link href={outboxPath} className="text-accent underline">
                {text.toOutbox}
              </Link>
            </Callout>
          )}
          <Button
            type="submit"
            kind="primary"
            busy={sending.busy}
            disabled={addresses === 0}
            className="justify-self-start"
          >
            {text.send(addresses)}
          </Button>
        </form>
        <Unreached orders={readership.unreached} />
      </div>
      <div className="grid grid-cols-1 gap-3">
        <Preview blank={readership.blank} draft={draft} />
        <Earlier letters={readership.earlier} />
      </div>
    </div>
  )
}
