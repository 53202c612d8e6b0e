import { useState } from 'react'
import type { VenueListName } from '#shared/events/venue-lists'
import { useTerminal } from '../../../stores/terminal'
import { terminal } from '../../../transport'
import { Chip } from '../../../ui/chip'
import { FailureCallout } from '../../../ui/failure-callout'
import { Page } from '../../../ui/page'
import { listsText, manageText } from '../../../ui/text/later'
import { useRead } from '../../../ui/use-latest'
import { ListCard } from './list-card'

const text = listsText

export const PricesPage = () => (
  <Lists title={manageText.pages.prices} names={['priceTypes', 'ticketTypes']} />
)
export const ListsPage = () => <Lists title={manageText.pages.lists} names={['locations', 'eventTypes']} />

/** Shows some of the venue's lists, one at a time. Changes by other managers appear live. */
function Lists({ title, names }: { title: string; names: [VenueListName, ...VenueListName[]] }) {
  const [list, setList] = useState(names[0])
  const settingsAt = useTerminal(state => state.status?.welcomeRevision)
  const { state, answer: lists, run } = useRead(() => terminal.events.lists(), settingsAt)
  return (
    <Page title={title} intro={text.intro}>
      <fieldset className="flex shrink-0 gap-1.5">
        <legend className="sr-only">{title}</legend>
        {names.map(name => (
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
