import { Plus, Search } from 'lucide-react'
import { useLocation } from 'wouter'
import { create } from 'zustand'
import { useEvents } from '../../stores/events'
import { Button } from '../../ui/button'
import { Card } from '../../ui/card'
import { Chip } from '../../ui/chip'
import { FailureCallout } from '../../ui/failure-callout'
import { TextField } from '../../ui/field'
import { Page } from '../../ui/page'
import { eventsText } from '../../ui/text/later'
import { EventTable } from './event-table'
import { useEventList, type Which } from './use-event-list'

/** The list's filter and search text, preserved when returning from an event or production. */
const useListed = create<{ which: Which; wanted: string }>(() => ({ which: 'coming', wanted: '' }))

/** Opening the new event form resets the list, as other pages do, because the new event will appear under upcoming events. */
const keepsList = /^#\/manage\/(events(?!\/(new|copy|dates)\b)|productions)/

window.addEventListener('hashchange', () => {
  if (!keepsList.test(location.hash)) useListed.setState(useListed.getInitialState())
})

const text = eventsText
const kinds: readonly Which[] = ['coming', 'drafts', 'over']

/** All the venue's events. The list of upcoming events is live. */
export function EventsPage() {
  const { which, wanted } = useListed()
  const [, navigate] = useLocation()
  const coming = useEvents(state => state.ids.length)
  const sought = wanted.trim()
  const { events: rows, state, more, showMore } = useEventList(which, sought)
  return (
    <Page
      title={text.title}
      intro={text.intro}
      actions={
        <Button
          kind="primary"
          icon={<Plus size={16} aria-hidden />}
          onClick={() => navigate('/manage/events/new')}
        >
          {text.newEvent}
        </Button>
      }
    >
      <div className="flex shrink-0 items-center justify-between gap-3">
        <fieldset className="flex gap-1.5">
          <legend className="sr-only">{text.whichLabel}</legend>
          {kinds.map(kind => (
            <Chip key={kind} pressed={which === kind} onClick={() => useListed.setState({ which: kind })}>
              {text.which[kind]}
              {kind === 'coming' && <span className="figures opacity-80">{coming}</span>}
            </Chip>
          ))}
        </fieldset>
        <div className="relative w-64">
          <Search
            size={14}
            aria-hidden
            className="pointer-events-none absolute top-1/2 left-2.5 z-1 -translate-y-1/2 text-ink-faint"
          />
          <TextField
            label={text.search}
            labelShown={false}
            placeholder={text.search}
            value={wanted}
            onValue={typed => useListed.setState({ wanted: typed })}
            maxLength={120}
            className="pl-8"
          />
        </div>
      </div>
      <Card className="min-h-0 overflow-hidden">
        {rows && (
          <EventTable
            events={rows}
            empty={sought === '' ? text.none[which] : text.none.found(wanted.trim())}
            isOver={which === 'over'}
          />
        )}
        {state.status === 'failed' && (
          <div className="p-4">
            <FailureCallout state={state} />
          </div>
        )}
        {more && (
          <div className="p-2">
            <Button kind="quiet" onClick={showMore} busy={state.status === 'busy'}>
              {text.more}
            </Button>
          </div>
        )}
      </Card>
    </Page>
  )
}
