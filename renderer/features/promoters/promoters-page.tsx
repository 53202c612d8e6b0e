import { useState } from 'react'
import { readableAddress } from '#shared/base/readable-address'
import type { Promoter } from '#shared/promoters/contract'
import { terminal } from '../../transport'
import { Button } from '../../ui/button'
import { Card } from '../../ui/card'
import { Tag } from '../../ui/chip'
import { FailureCallout } from '../../ui/failure-callout'
import { Page } from '../../ui/page'
import { Table } from '../../ui/table'
import { booksText, promotersText as text } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'
import { useRead } from '../../ui/use-latest'
import { AppointForm } from './appoint-form'
import { QuotasCard } from './quotas-card'

/** Lists who can see each promoter's events, with the selected promoter's quotas and a form to add a user. */
export function PromotersPage() {
  const { state, answer, run: read } = useRead(() => terminal.promoters.list())
  const dismissal = useAction(async (username: string) => {
    await terminal.promoters.dismiss({ username })
    await read()
  })
  const [chosen, setChosen] = useState<string>()
  const shown = chosen ?? answer?.organisers[0]?.presenter
  return (
    <Page title={text.title} intro={text.intro}>
      <FailureCallout state={state} />
      <FailureCallout state={dismissal.state} />
      <div className="grid min-h-0 grow grid-cols-[minmax(0,1fr)_--spacing(80)] narrow:grid-cols-[minmax(0,1fr)_--spacing(72)] items-start gap-3">
        <div className="flex max-h-full min-h-0 flex-col gap-3">
          <Card className="max-h-64 shrink-0 overflow-hidden">
            <Table<Promoter>
              caption={text.title}
              rows={answer?.organisers ?? []}
              rowKey={({ username }) => username}
              empty={answer && text.none}
              columns={[
                {
                  id: 'name',
                  title: text.person,
                  cell: promoter => <Person {...promoter} />,
                  className: 'wrap-anywhere',
                },
                {
                  id: 'presenter',
                  title: booksText.headings.presentedBy,
                  className: 'wrap-anywhere',
                  cell: ({ presenter }) => (
                    <>
                      <button
                        type="button"
                        aria-pressed={presenter === shown}
                        onClick={() => setChosen(presenter)}
                        className="block text-left text-accent hover:underline aria-pressed:font-semibold"
                      >
                        {presenter}
                      </button>
                      {!answer?.presenters.includes(presenter) && <Tag tone="warn">{text.noEvents}</Tag>}
                    </>
                  ),
                },
                {
                  id: 'dismiss',
                  title: '',
                  align: 'end',
                  cell: ({ username, name }) => (
                    <Button
                      kind="quiet"
                      size="small"
                      aria-label={text.dismissOne(name)}
                      onClick={() => dismissal.run(username)}
                    >
                      {text.dismiss}
                    </Button>
                  ),
                },
              ]}
            />
          </Card>
          {shown && <QuotasCard key={shown} presenter={shown} />}
        </div>
        {answer && <AppointForm presenters={answer.presenters} onDone={read} />}
      </div>
    </Page>
  )
}

function Person({ name, email, hasPassword }: Promoter) {
  return (
    <>
      <p>{name}</p>
      {email ? (
        <p className="text-ink-faint text-meta">{readableAddress(email)}</p>
      ) : (
        <Tag tone="warn">{text.noAddress}</Tag>
      )}
      {!hasPassword && <Tag>{text.noPassword}</Tag>}
    </>
  )
}
