import { useEffect, useState } from 'react'
import { useSearch } from 'wouter'
import { terminal } from '../../../transport'
import { Card } from '../../../ui/card'
import { FailureCallout } from '../../../ui/failure-callout'
import { Page } from '../../../ui/page'
import { adminText } from '../../../ui/text/later'
import { useAction } from '../../../ui/use-action'
import { askFor, type KeyspaceQueryResult, type QueryDraft, queryOf, useQueryDraft } from './query'
import { QueryForm } from './query-form'
import { Results } from './results'

const text = adminText.keyspace

/** A read-only view of the cluster's keys. Queries a key, prefix or range, at the current or a past revision. */
export function KeyspacePage() {
  const [answer, setAnswer] = useState<KeyspaceQueryResult>()
  const { state, busy, run } = useAction(async (draft: QueryDraft) =>
    setAnswer(await terminal.keyspace.query(queryOf(draft))),
  )
  const named = new URLSearchParams(useSearch()).get('key')
  // Start with the key given in the link, or otherwise with the previous query.
  useEffect(() => {
    if (named !== null) askFor({ kind: 'get', key: named })
    const draft = useQueryDraft.getState()
    if (draft.key !== '') void run(draft)
  }, [run, named])
  return (
    <Page title={text.title} intro={text.intro}>
      <QueryForm busy={busy} onAsk={draft => void run(draft)} />
      <FailureCallout state={state} />
      {answer ? (
        <Results answer={answer} />
      ) : (
        state.status === 'idle' && (
          <Card className="min-h-0 grow place-content-center p-8 text-center text-ink-soft">
            {text.notRun}
          </Card>
        )
      )}
    </Page>
  )
}
