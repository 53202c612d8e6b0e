import { Search, X } from 'lucide-react'
import { type KeyboardEvent, useEffect, useRef } from 'react'
import { useLocation } from 'wouter'
import { IconButton } from '../../../ui/button'
import { Kbd } from '../../../ui/kbd'
import { keysWaitFor } from '../../../ui/next-screen'
import { foundOrderPath } from '../../../ui/paths'
import { ordersText } from '../../../ui/text/later'
import { refresh, search, settled, useFinding } from './finding'

/** The field for an order search. `/` focuses it from anywhere on the screen. */
export function SearchBar({ onDown, autoFocus = false }: { onDown?: () => void; autoFocus?: boolean }) {
  const text = useFinding(state => state.text)
  const [, navigate] = useLocation()
  const input = useRef<HTMLInputElement>(null)

  useEffect(() => {
    const onKeyDown = (event: KeyboardEvent | globalThis.KeyboardEvent) => {
      const typing = document.activeElement instanceof HTMLInputElement
      if (event.key !== '/' || event.defaultPrevented || typing || event.ctrlKey || event.metaKey) return
      event.preventDefault()
      input.current?.focus()
    }
    window.addEventListener('keydown', onKeyDown as (event: globalThis.KeyboardEvent) => void)
    return () => window.removeEventListener('keydown', onKeyDown as (event: globalThis.KeyboardEvent) => void)
  }, [])

  useEffect(() => {
    if (autoFocus) input.current?.focus()
  }, [autoFocus])

  /** Opens the order if exactly one matches. Otherwise shows the results with the first order focused. */
  async function open() {
    if (text.trim() === '') return refresh()
    const { found, shownFor = '' } = await settled()
    const [row, another] = found.rows
    if (row && !another && !found.next) return navigate(foundOrderPath(row, shownFor))
    navigate('/orders')
    // Wait one frame for the list to render.
    await new Promise(requestAnimationFrame)
    onDown?.()
  }

  return (
    <search className="relative block w-full max-w-130">
      <Search
        size={16}
        aria-hidden
        className="-translate-y-1/2 pointer-events-none absolute top-1/2 left-3 text-ink-faint"
      />
      <input
        ref={input}
        aria-label={ordersText.search}
        placeholder={ordersText.searchHint}
        autoComplete="off"
        spellCheck={false}
        value={text}
        maxLength={400}
        // An order's page has no list below the field and does not show the filters, so a search from there drops them.
        onChange={event => search(event.target.value, onDown ? undefined : {})}
        onFocus={event => event.target.select()}
        onKeyDown={event => {
          if (event.key === 'Enter' && !event.nativeEvent.isComposing) keysWaitFor(open().then(() => true))
          else if (event.key === 'ArrowDown') onDown?.()
          // The shortcut that focuses this field must not start a search.
          else if (event.key === '/' && text === '') search('')
          else if (event.key === 'Escape' && text !== '') search('')
          else return
          event.preventDefault()
        }}
        className="peer h-9 w-full rounded-control border border-line-control bg-surface pr-10 pl-9 placeholder:text-ink-faint hover:border-ink-faint focus-visible:outline-offset-0"
      />
      {text === '' ? (
        <span className="-translate-y-1/2 pointer-events-none absolute top-1/2 right-2 peer-focus:hidden">
          <Kbd>{ordersText.keys.slash}</Kbd>
        </span>
      ) : (
        <IconButton
          label={ordersText.clearSearch}
          size="small"
          className="-translate-y-1/2 absolute top-1/2 right-1"
          onClick={() => {
            search('')
            input.current?.focus()
          }}
        >
          <X size={16} aria-hidden />
        </IconButton>
      )}
    </search>
  )
}
