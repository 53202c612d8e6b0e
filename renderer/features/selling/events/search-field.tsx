import { Search, X } from 'lucide-react'
import type { KeyboardEvent } from 'react'
import { IconButton } from '../../../ui/button'
import { Kbd } from '../../../ui/kbd'
import { counterText } from '../../../ui/text'
import { optionId } from './event-row'

/** The id of the field that `/` focuses. */
export const searchFieldId = 'counter-search'

/** The search that the cashier is typing. It is empty once an event has been chosen. */
export function searchInProgress(): string {
  const focused = document.activeElement
  return focused instanceof HTMLInputElement && focused.id === searchFieldId ? focused.value.trim() : ''
}

export interface SearchFieldProps {
  text: string
  onText: (text: string) => void
  /** Undefined while no event is listed. */
  listId: string | undefined
  /** The event under the keyboard cursor. */
  activeId: string | undefined
  onKeyDown: (event: KeyboardEvent) => void
  onFocus: () => void
  onBlur: () => void
}

/** The event search field. While it has the focus, the arrow keys and Enter control the list below it. */
export function SearchField({ text, onText, listId, activeId, ...on }: SearchFieldProps) {
  return (
    <div className="relative m-3 mb-2">
      <Search
        size={16}
        aria-hidden
        className="pointer-events-none absolute top-1/2 left-2.5 -translate-y-1/2 text-ink-faint"
      />
      <input
        id={searchFieldId}
        type="text"
        role="combobox"
        aria-label={counterText.searchEvents}
        aria-expanded={listId !== undefined}
        aria-autocomplete="list"
        aria-controls={listId}
        aria-activedescendant={activeId && optionId(activeId)}
        placeholder={counterText.searchEvents}
        autoComplete="off"
        spellCheck={false}
        maxLength={200}
        value={text}
        onChange={event => onText(event.target.value)}
        onKeyDown={event => {
          if (event.key === 'Escape') {
            onText('')
            // Leave the field, so that the next key presses go to the sale.
            event.currentTarget.blur()
            event.preventDefault()
          } else on.onKeyDown(event)
        }}
        onFocus={event => {
          // Select the text, so that typing replaces the previous search.
          event.target.select()
          on.onFocus()
        }}
        onBlur={on.onBlur}
        className="peer h-8 w-full rounded-control border border-line-control bg-surface pr-9 pl-8.5 placeholder:text-ink-faint hover:border-ink-faint focus-visible:outline-offset-0"
      />
      {text === '' ? (
        <span className="key-tip -translate-y-1/2 pointer-events-none absolute top-1/2 right-1.5 peer-focus:hidden">
          <Kbd>{counterText.keys.slash}</Kbd>
        </span>
      ) : (
        <IconButton
          label={counterText.clearSearch}
          size="small"
          className="-translate-y-1/2 absolute top-1/2 right-0.5"
          onClick={() => onText('')}
        >
          <X size={16} aria-hidden />
        </IconButton>
      )}
    </div>
  )
}
