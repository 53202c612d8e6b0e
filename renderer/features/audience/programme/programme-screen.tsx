import { useMemo, useState } from 'react'
import { answersTo } from '#shared/base/folded'
import { useRead } from '../../../ui/use-latest'
import { useNow } from '../../../ui/use-now'
import { Choices, Empty, Heading, Key, Picker } from '../parts/controls'
import { Input } from '../parts/form'
import { Sheet } from '../parts/sheet'
import { useEvents } from '../state/open-window'
import { boxOffice, useVisit, useWelcome } from '../state/visit'
import { dayOf, named, text } from '../words'
import { EventCards } from './event-card'
import { byDay, type Filter, listedAt, noFilter, type ProgrammeItem, passes } from './listing'

const atOnce = 48

const narrow = (part: Partial<Filter>) =>
  useVisit.setState(({ filter }) => ({ filter: { ...filter, ...part } }))

/** What is on, day by day. */
export function ProgrammeScreen() {
  const { timeZone } = useWelcome()
  const events = useEvents(state => state.events)
  const now = useNow(60_000)
  const all = useMemo(() => listedAt(events?.values() ?? [], now, timeZone), [events, now, timeZone])
  const filter = useVisit(state => state.filter)
  const matches = useMatches(filter.words.trim(), all.length)
  const found = all.filter(listed => passes(filter, listed) && matches(listed))
  const [most, setMost] = useState(atOnce)
  const isNarrowed = Object.values(filter).some(Boolean)
  return (
    <Sheet>
      <Filters all={all} filter={filter} />
      <p role="status" className="sr-only">
        {isNarrowed && text.programme.found(found.length)}
      </p>
      {byDay(found.slice(0, most)).map(({ day, at, events }) => (
        <section key={day} className="grid gap-2">
          <h2 className="text-title">{dayOf(at, 'long')}</h2>
          <EventCards events={events} />
        </section>
      ))}
      {events && found.length === 0 && (
        <Empty>{isNarrowed ? text.programme.noMatch : text.programme.none}</Empty>
      )}
      <div className="flex flex-wrap justify-center gap-3">
        {found.length > most && <Key onClick={() => setMost(most + atOnce)}>{text.programme.more}</Key>}
        {isNarrowed && <Key onClick={() => narrow(noFilter)}>{text.programme.all}</Key>}
      </div>
    </Sheet>
  )
}

/** The till searches names, descriptions and dates. The page also searches the event names in the customer's language. */
function useMatches(words: string, eventCount: number): (listed: ProgrammeItem) => boolean {
  const { answer } = useRead(
    async () => (words ? new Set((await boxOffice.search({ text: words })).eventIds) : undefined),
    `${eventCount} ${words}`,
  )
  return ({ event }) => answer?.has(event.eventId) || answersTo(words, named(event.name))
}

function Filters({ all, filter }: { all: ProgrammeItem[]; filter: Filter }) {
  const say = text.programme
  const optionsOf = (every: string, names: string[]) => [
    ['', every] as const,
    ...[...new Set(names)].map(name => [name, named(name)] as const).sort((a, b) => a[1].localeCompare(b[1])),
  ]
  return (
    <>
      <div className="grid grid-cols-2 items-center gap-2 lg:grid-cols-[auto_1.6fr_1fr_1fr]">
        <Heading className="max-lg:col-span-2 lg:pr-6">{say.title}</Heading>
        <Input
          type="search"
          aria-label={say.search}
          placeholder={say.search}
          maxLength={200}
          value={filter.words}
          onValue={words => narrow({ words })}
          className="max-lg:col-span-2"
        />
        <Picker
          label={say.type}
          value={filter.type}
          options={optionsOf(
            say.everyType,
            all.map(({ event }) => event.type),
          )}
          onValue={type => narrow({ type })}
        />
        <Picker
          label={say.place}
          value={filter.place}
          options={optionsOf(
            say.everyPlace,
            all.map(({ event }) => event.location),
          )}
          onValue={place => narrow({ place })}
        />
      </div>
      <Choices
        label={say.day}
        value={filter.day}
        options={[['', say.everyDay], ...byDay(all).map(({ day, at }) => [day, dayOf(at)] as const)]}
        onValue={day => narrow({ day })}
      />
    </>
  )
}
