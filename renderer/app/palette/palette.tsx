import { Dialog } from '@base-ui/react/dialog'
import { Search } from 'lucide-react'
import { type KeyboardEvent, useEffect, useId, useRef, useState } from 'react'
import type { Screen } from '../../declared/feature'
import { useLostHint } from '../../features/orders/find/use-lost-hint'
import { classes } from '../../ui/classes'
import { floatingLook } from '../../ui/floating-look'
import { giveFocusBack } from '../../ui/focus-back'
import { Kbd } from '../../ui/kbd'
import { closeOverlay, searchManual, useOverlay } from '../../ui/overlay'
import { paletteText } from '../../ui/text'
import type { PaletteEntry } from './entry'
import { useGroups } from './use-groups'

/** Finds any event, order, customer, page or setting, and runs any available action. Captures all keys while open. */
export function Palette({ screens }: { screens: readonly Screen[] }) {
  return (
    <Dialog.Root open onOpenChange={open => open || closeOverlay()}>
      <Dialog.Portal>
        <Dialog.Backdrop className="fixed inset-0 z-20 bg-veil" />
        <Dialog.Popup
          aria-label={paletteText.title}
          data-own-keys
          finalFocus={giveFocusBack}
          className={classes(
            floatingLook,
            '-translate-x-1/2 fixed top-20 left-1/2 z-30 flex max-h-120 w-150 max-w-[calc(100vw_-_--spacing(8))] flex-col overflow-hidden',
          )}
        >
          <Content screens={screens} />
        </Dialog.Popup>
      </Dialog.Portal>
    </Dialog.Root>
  )
}

function askManual() {
  closeOverlay()
  // Runs once the focus has been restored.
  setTimeout(searchManual)
}

function Content({ screens }: { screens: readonly Screen[] }) {
  const text = useOverlay(state => state.text)
  const [activeId, setActiveId] = useState<string>()
  const { groups, search } = useGroups(screens, text)
  const entries = groups.flatMap(group => group.entries)
  const active = entries.find(({ id }) => id === activeId) ?? entries[0]
  const lostHint = useLostHint(text.trim())
  const listId = useId()
  const listRef = useRef<HTMLDivElement>(null)
  useEffect(() => {
    if (active) listRef.current?.querySelector('[data-active]')?.scrollIntoView({ block: 'nearest' })
  }, [active])

  // If Enter is pressed before the results arrive, open the first match as soon as it appears.
  const isAwaited = useOverlay(state => state.isEntered)
  useEffect(() => {
    if (!isAwaited || search === 'old') return
    useOverlay.setState({ isEntered: false })
    active?.run()
  }, [isAwaited, search, active])

  const onKeyDown = (event: KeyboardEvent) => {
    const by = { ArrowDown: 1, ArrowUp: -1 }[event.key]
    if (by !== undefined && entries.length > 0) {
      const at = active ? entries.indexOf(active) : -1
      setActiveId(entries[(at + by + entries.length) % entries.length]?.id)
    } else if (event.key === 'Enter') {
      if (event.shiftKey) askManual()
      else if (search === 'old' && activeId === undefined) useOverlay.setState({ isEntered: true })
      else active?.run()
    } else if (event.key.toLowerCase() === 'k' && (event.ctrlKey || event.metaKey)) closeOverlay()
    else if (event.key.toLowerCase() === 'h' && (event.ctrlKey || event.metaKey)) active?.holdForHouse?.()
    else return
    event.preventDefault()
  }
  return (
    <>
      <div className="flex h-13 shrink-0 items-center gap-2.5 border-line border-b px-4">
        <Search size={18} aria-hidden className="shrink-0 text-ink-faint" />
        <input
          type="text"
          role="combobox"
          aria-label={paletteText.field}
          aria-expanded
          aria-controls={listId}
          aria-activedescendant={active && `${listId}-${active.id}`}
          aria-autocomplete="list"
          placeholder={paletteText.placeholder}
          autoComplete="off"
          spellCheck={false}
          value={text}
          onChange={event => {
            useOverlay.setState({ text: event.target.value, isEntered: false })
            setActiveId(undefined)
          }}
          onKeyDown={onKeyDown}
          className="h-full min-w-0 grow bg-transparent text-panel outline-none placeholder:text-ink-faint"
        />
        <Kbd>Esc</Kbd>
      </div>
      <div
        ref={listRef}
        id={listId}
        role="listbox"
        aria-label={paletteText.results}
        tabIndex={-1}
        className="min-h-0 grow overflow-y-auto p-1.5"
      >
        {groups.map(({ heading, entries: own }) => (
          // biome-ignore lint/a11y/useSemanticElements: a fieldset may not stand in a list box.
          <div key={heading} role="group" aria-label={heading}>
            <p aria-hidden className="px-2.5 pt-2 pb-1 text-ink-faint text-meta">
              {heading}
            </p>
            {own.map(entry => (
              <Option
                key={entry.id}
                id={`${listId}-${entry.id}`}
                entry={entry}
                isActive={entry === active}
                onPoint={() => setActiveId(entry.id)}
              />
            ))}
          </div>
        ))}
      </div>
      <p role="status" className={classes('shrink-0 px-4', entries.length === 0 && 'py-8 text-center')}>
        {entries.length === 0 &&
          (search === 'complete' ? (
            <>
              <strong className="wrap-anywhere block text-label">{paletteText.nothing(text.trim())}</strong>
              <span className="text-ink-faint text-meta">{lostHint ?? paletteText.nothingHint}</span>
            </>
          ) : (
            <span className="text-ink-faint text-meta">{paletteText.looking}</span>
          ))}
      </p>
      <p className="flex shrink-0 items-center gap-1.5 border-line border-t bg-sunken px-4 py-2 text-ink-soft text-meta">
        <Kbd>↑</Kbd>
        <Kbd>↓</Kbd>
        {paletteText.choose}
        <span className="w-2" />
        <Kbd>Enter</Kbd>
        {paletteText.open}
        <span className="w-2" />
        <Kbd>Esc</Kbd>
        {paletteText.close}
        <button
          type="button"
          className="ml-auto flex items-center gap-1.5 hover:text-ink"
          onClick={askManual}
        >
          <Kbd>Shift+Enter</Kbd>
          {paletteText.manual}
        </button>
      </p>
    </>
  )
}

function Option(props: { id: string; entry: PaletteEntry; isActive: boolean; onPoint: () => void }) {
  const { id, entry, isActive, onPoint } = props
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: the field, which has the focus, takes the keys for its options.
    <div
      id={id}
      role="option"
      tabIndex={-1}
      aria-selected={isActive}
      data-active={isActive || undefined}
      onPointerMove={onPoint}
      onClick={entry.run}
      className={classes(
        'flex h-9 cursor-pointer items-center gap-3 rounded-control px-2.5',
        isActive && 'bg-accent-soft text-ink',
      )}
    >
      <span className="max-w-3/4 shrink-0 truncate text-label">{entry.title}</span>
      {entry.detail && <span className="min-w-0 truncate text-ink-soft text-meta">{entry.detail}</span>}
      {entry.aside && <span className="ml-auto shrink-0 text-label tabular-nums">{entry.aside}</span>}
      {isActive && entry.holdForHouse && (
        <span className="ml-auto shrink-0 text-ink-soft text-meta">
          {paletteText.forHouse} <Kbd>Ctrl+H</Kbd>
        </span>
      )}
      {entry.keys && (
        <span className="ml-auto shrink-0">
          <Kbd>{entry.keys}</Kbd>
        </span>
      )}
    </div>
  )
}
