import { Combobox } from '@base-ui/react/combobox'
import { ChevronDown, X } from 'lucide-react'
import { classes } from '../../../ui/classes'
import { controlLook } from '../../../ui/field'
import { floatingLook } from '../../../ui/floating-look'
import { reportsText } from '../../../ui/text/later'
import type { EventChoice } from './use-choices'

/** How many events are listed; typing a name finds the others. */
const mostListed = 60
const text = reportsText.filter

export interface EventFieldProps {
  label: string
  /** The text shown while no event is chosen. */
  none: string
  events: readonly EventChoice[]
  eventId: string | undefined
  onEvent(eventId: string | undefined): void
}

/** Picks one of the events that have sold tickets, by typing. */
export function EventField({ label, none, events, eventId, onEvent }: EventFieldProps) {
  const chosen = events.find(event => event.eventId === eventId) ?? null
  return (
    <Combobox.Root
      items={events}
      value={chosen}
      onValueChange={event => onEvent(event?.eventId)}
      itemToStringLabel={event => `${event.name}, ${event.when}`}
      isItemEqualToValue={(one, other) => one.eventId === other.eventId}
      limit={mostListed}
      autoHighlight
    >
      <div className="relative w-64">
        <Combobox.Input
          aria-label={label}
          placeholder={none}
          className={classes(controlLook, 'h-8 truncate pr-8 placeholder:text-ink!')}
        />
        {chosen ? (
          <Combobox.Clear aria-label={text.clearEvent} className={buttonLook}>
            <X size={14} aria-hidden />
          </Combobox.Clear>
        ) : (
          <Combobox.Trigger aria-label={text.listEvents} className={buttonLook}>
            <ChevronDown size={14} aria-hidden />
          </Combobox.Trigger>
        )}
      </div>
      <Combobox.Portal>
        <Combobox.Positioner align="start" sideOffset={4} className="z-20">
          <Combobox.Popup className={classes(floatingLook, 'max-h-80 w-96 overflow-y-auto p-1')}>
            <Combobox.Empty className="px-2 py-1.5 text-ink-soft empty:hidden">{text.noEvent}</Combobox.Empty>
            <Combobox.List>
              {(event: EventChoice) => (
                <Combobox.Item
                  key={event.eventId}
                  value={event}
                  className="flex h-8 cursor-default items-center justify-between gap-3 rounded-control px-2 data-[highlighted]:bg-hover"
                >
                  <span dir="auto" className="truncate">
                    {event.name}
                  </span>
                  <span className="figures shrink-0 text-ink-faint text-meta">{event.when}</span>
                </Combobox.Item>
              )}
            </Combobox.List>
          </Combobox.Popup>
        </Combobox.Positioner>
      </Combobox.Portal>
    </Combobox.Root>
  )
}

const buttonLook =
  'absolute inset-y-0 right-0 grid w-8 place-items-center rounded-control text-ink-faint outline-offset-0 hover:text-ink'
