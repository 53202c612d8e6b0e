import { Plus } from 'lucide-react'
import { useRef, useState } from 'react'
import { flushSync } from 'react-dom'
import { needsNewerTills, type PriceKind } from '#shared/events/event'
import { Button } from '../../ui/button'
import { Card } from '../../ui/card'
import { Select } from '../../ui/select'
import { eventsText } from '../../ui/text/later'
import { FormatVersionCallout } from '../settings/parts/format-version-callout'
import { blankTicket, type TicketDraft } from './draft'
import { NewPriceKind } from './new-price-kind'
import { unsoldIn, withTicketsFor } from './on-plan'
import { focusPrice, PriceGrid } from './price-grid'
import type { TicketFieldsProps } from './ticket-row'

const text = eventsText.tickets
/** No price type has this id. */
const newKind = '+'

/** An event's tickets and prices, with controls for adding tickets and price types. */
export function TicketFields(props: TicketFieldsProps) {
  const { draft, choices, onDraft } = props
  const { tickets, columns } = draft
  const body = useRef<HTMLDivElement>(null)
  const [isNaming, setNaming] = useState(false)
  const setTickets = (next: TicketDraft[]) => onDraft({ ...draft, tickets: next })
  const others = choices.priceTypes.filter(one => !columns.some(column => column.priceType === one.priceType))
  const addColumn = (kind: PriceKind | undefined) => {
    flushSync(() => {
      setNaming(false)
      if (kind) onDraft({ ...draft, columns: [...columns, kind] })
    })
    focusPrice(body.current, 0, (kind ?? columns[0])?.priceType)
  }
  const unsold = unsoldIn(draft, choices)
  const offered = ({ prices }: TicketDraft) => columns.filter(column => prices[column.priceType]?.trim())
  const mustRaise = !choices.hasAllPrices && tickets.some(ticket => needsNewerTills(offered(ticket)))
  return (
    <Card
      title={text.title}
      className="min-w-0"
      aside={
        <Select
          label={text.addPrice}
          labelShown={false}
          size="small"
          value=""
          options={[
            { value: '', label: text.addPrice },
            ...others.map(({ priceType, name }) => ({ value: priceType, label: name })),
            { value: newKind, label: eventsText.priceTypes.new },
          ]}
          onValue={chosen =>
            chosen === newKind ? setNaming(true) : addColumn(others.find(one => one.priceType === chosen))
          }
        />
      }
    >
      {/* Do not use a CSS container here. Inside the form's fieldset, Electron 41 stops rendering the container after the hall changes. */}
      <div ref={body} className="grid grid-cols-1 gap-3 p-4">
        {isNaming && <NewPriceKind known={[...columns, ...others]} onDone={addColumn} />}
        <PriceGrid {...props} />
        <p className="text-ink-faint text-meta">{text.intro}</p>
        {mustRaise && <FormatVersionCallout why={eventsText.priceTypes.notRaisedWhy} />}
        {unsold.length > 0 && <p className="text-warn">{text.unsold(unsold.map(({ name }) => name))}</p>}
        <div className="flex flex-wrap gap-2">
          {unsold.length > 0 && (
            <Button size="small" onClick={() => setTickets(withTicketsFor(unsold, tickets))}>
              {text.addMissing}
            </Button>
          )}
          <Button
            size="small"
            icon={<Plus size={14} aria-hidden />}
            onClick={() =>
              setTickets([...tickets, blankTicket([...tickets.map(({ type }) => type), ...props.made])])
            }
          >
            {text.add}
          </Button>
        </div>
      </div>
    </Card>
  )
}
