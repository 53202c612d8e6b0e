import { ArrowUp, ChevronRight, Trash2 } from 'lucide-react'
import { useState } from 'react'
import type { PriceKind } from '#shared/events/event'
import type { EventChoices } from '#shared/events/make-events'
import { IconButton } from '../../ui/button'
import { TextField } from '../../ui/field'
import { MoneyField } from '../../ui/money-field'
import { NumberField } from '../../ui/number-field'
import { SuggestField } from '../../ui/suggest-field'
import { eventsText } from '../../ui/text/later'
import type { EventDraft, TicketDraft } from './draft'
import type { EventProblems } from './problems'
import { SellsChips } from './sells-chips'

const text = eventsText.tickets

/** Column widths shared by the grid's header and rows. The names stay in view while the prices scroll. */
export const cellLooks = {
  name: 'sticky left-0 z-1 w-46 shrink-0 self-stretch bg-surface pl-1',
  price: 'w-23 max-w-28 shrink-0 grow',
}

interface TicketRowProps extends Pick<TicketFieldsProps, 'draft' | 'choices' | 'problems'> {
  ticket: TicketDraft
  n: number
  columns: readonly PriceKind[]
  isMade: boolean
  onTicket(ticket: TicketDraft): void
  onUp(): void
  onRemove(): void
}

/** A ticket's name and prices. Its other fields expand below. */
export function TicketRow(props: TicketRowProps) {
  const { ticket, n, columns, draft, problems, onTicket } = props
  const [isOpened, setOpened] = useState(ticket.sells === undefined)
  const isOpen = isOpened || ['note', 'limit', 'sells'].some(field => problems[`ticket.${n}.${field}`])
  return (
    <fieldset className="grid gap-1.5">
      <legend className="sr-only">{text.nth(n + 1)}</legend>
      <div className="flex items-start gap-2">
        <div className={`${cellLooks.name} grid grid-cols-[auto_minmax(0,1fr)] items-start gap-0.5`}>
          <IconButton
            label={text.more(ticket.name)}
            aria-expanded={isOpen}
            onClick={() => setOpened(!isOpen)}
          >
            <ChevronRight size={14} aria-hidden className={isOpen ? 'rotate-90' : undefined} />
          </IconButton>
          <SuggestField
            offers={props.choices.ticketTypes}
            label={text.nth(n + 1)}
            labelShown={false}
            name={`ticket.${n}.name`}
            value={ticket.name}
            title={ticket.name}
            onValue={name => onTicket({ ...ticket, name })}
            error={problems[`ticket.${n}.name`]}
            autoComplete="off"
            dir="auto"
          />
        </div>
        {columns.map(({ priceType, name }) => (
          <div key={priceType} className={cellLooks.price}>
            <MoneyField
              label={name}
              labelShown={false}
              name={`ticket.${n}.price.${priceType}`}
              currency={draft.details.currency}
              value={ticket.prices[priceType] ?? ''}
              onValue={typed => onTicket({ ...ticket, prices: { ...ticket.prices, [priceType]: typed } })}
              error={problems[`ticket.${n}.price.${priceType}`]}
            />
          </div>
        ))}
      </div>
      {isOpen && <TicketDetails {...props} />}
    </fieldset>
  )
}

function TicketDetails({
  ticket,
  n,
  draft,
  choices,
  problems,
  isMade,
  onTicket,
  onUp,
  onRemove,
}: TicketRowProps) {
  return (
    <div className="sticky left-1 mb-1.5 ml-1 grid w-170 narrow:w-110 max-w-full gap-2 rounded-control bg-sunken p-3">
      <div className="grid grid-cols-[minmax(0,1fr)_--spacing(22)_--spacing(8)_--spacing(8)] items-start gap-2">
        <TextField
          label={text.note}
          name={`ticket.${n}.note`}
          value={ticket.note}
          onValue={note => onTicket({ ...ticket, note })}
          error={problems[`ticket.${n}.note`]}
          placeholder={text.noteHint}
          autoComplete="off"
          dir="auto"
        />
        <NumberField
          label={text.limit}
          name={`ticket.${n}.limit`}
          value={ticket.limit}
          onValue={limit => onTicket({ ...ticket, limit })}
          error={problems[`ticket.${n}.limit`]}
          placeholder={text.noLimit}
          title={text.limitHint}
        />
        <IconButton label={text.up(ticket.name)} disabled={n === 0} onClick={onUp} className="mt-5.5">
          <ArrowUp size={16} aria-hidden />
        </IconButton>
        <IconButton label={text.remove(ticket.name)} onClick={onRemove} className="mt-5.5">
          <Trash2 size={16} aria-hidden />
        </IconButton>
      </div>
      <SellsChips
        label={text.sellsNth(n + 1)}
        sells={ticket.sells}
        {...{ draft, choices }}
        disabled={isMade}
        problem={problems[`ticket.${n}.sells`]}
        onSells={sells => onTicket({ ...ticket, sells })}
      />
    </div>
  )
}

export interface TicketFieldsProps {
  draft: EventDraft
  choices: EventChoices
  problems: EventProblems
  /** Ticket types that are already saved. Their area or zones cannot change. */
  made: ReadonlySet<string>
  onDraft(draft: EventDraft): void
}
