import { terminal } from '../../transport'
import { Button } from '../../ui/button'
import { FailureCallout } from '../../ui/failure-callout'
import { computersText } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'

const text = computersText.votes

const setVotes = async (votes: 1 | 3) => void (await terminal.computers.setVotes({ votes }))

/** Asks the admin to choose between a single primary and three voting nodes. */
export function VotesQuestion({ onAnswered }: { onAnswered?(): void }) {
  const { state, busy, run } = useAction(setVotes)
  const answer = (votes: 1 | 3) => async () => (await run(votes)) && onAnswered?.()
  return (
    <section
      aria-label={text.title}
      className="grid gap-2 rounded-card border border-accent-line bg-accent-soft px-4 py-3"
    >
      <h2 className="text-panel">
        {text.title}. {text.question}
      </h2>
      <p className="text-ink-soft">{text.about}</p>
      <FailureCallout state={state} />
      <div className="flex flex-wrap gap-2">
        <Button disabled={busy} onClick={answer(3)}>
          {text.yes}
        </Button>
        <Button disabled={busy} onClick={answer(1)}>
          {text.no}
        </Button>
      </div>
    </section>
  )
}
