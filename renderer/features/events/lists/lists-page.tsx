import { useState } from 'react'
import { type ListName, listNames } from '#shared/events/house-lists'
import { useTerminal } from '../../../stores/terminal'
import { terminal } from '../../../transport'
import { Chip } from '../../../ui/chip'
import { FailureCallout } from '../../../ui/failure-callout'
import { Page } from '../../../ui/page'
import { listsText } from '../../../ui/text/later'
import { useRead } from '../../../ui/use-latest'
import { ListCard } from './list-card'

const text = listsText

/** The house's price types, ticket types, event types and locations. It follows what other managers change. */
export function ListsPage() {
  const [list, setList] = useState<ListName>('priceTypes')
  const settingsAt = useTerminal(state => state.status?.welcomeRevision)
  const { state, answer: lists, run } = useRead(() => terminal.events.lists(), settingsAt)
  return (
    <Page title={text.title} intro={text.intro}>
      <fieldset className="flex shrink-0 gap-1.5">
        <legend className="sr-only">{text.title}</legend>
        {listNames.map(name => (
          <Chip key={name} pressed={name === list} onClick={() => setList(name)}>
            {text.names[name]}
          </Chip>
        ))}
      </fieldset>
      <FailureCallout state={state} />
      {lists && <ListCard key={list} list={list} entries={lists[list]} reload={run} />}
    </Page>
  )
}
