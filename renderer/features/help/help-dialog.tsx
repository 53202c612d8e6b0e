import { Dialog } from '@base-ui/react/dialog'
import { type MouseEvent, useEffect, useRef, useState } from 'react'
import { useLocation } from 'wouter'
import { useDeclared } from '../../declared/features'
import { useComputers } from '../../stores/computers'
import { useUser } from '../../stores/session'
import { Button } from '../../ui/button'
import { TextField } from '../../ui/field'
import { helpTopic } from '../../ui/help-topic'
import { useOverlay } from '../../ui/overlay'
import { OverlayDialog } from '../../ui/overlay-dialog'
import { appText, counterText } from '../../ui/text'
import { helpText as text } from '../../ui/text/later'
import './help.css'
import { contents, type ManualLocation, type ManualSection, pageAsHtml, spotAt } from './manual'
import { excerptOf, partsWith } from './search'

const bodyLook = 'h-[calc(100dvh---spacing(74))] overflow-y-auto pr-2 outline-none'

/** The manual, opened at the page for the current screen. It works offline. */
export function HelpDialog() {
  const [location] = useLocation()
  // On the sign-in page, the URL still points to the previous user's screen.
  const user = useUser()
  const screens = useDeclared('screens')
  const below = screens.flatMap(({ helpAt = {} }) =>
    Object.entries(helpAt).map(([path, help]) => ({ path, help })),
  )
  const own = [...below, ...useDeclared('pages'), ...screens].find(({ path }) =>
    location.startsWith(path.replace(/\/\*\??$/, '')),
  )
  const isStopped = useComputers(({ topology }) => topology?.stop !== undefined)
  const [first] = useState(() =>
    spotAt(
      isStopped
        ? 'operating/computers#resume-sales-after-an-outage'
        : ((user && (helpTopic() ?? own?.help)) ?? contents),
    ),
  )
  /** The pages visited, each with the search that led to it. */
  const [followed, setFollowed] = useState<(ManualLocation & { asked: string })[]>([])
  const last = followed.at(-1)
  const spot = last ?? first
  const [words, setWords] = useState(useOverlay.getState().text)
  const search = useRef<HTMLInputElement>(null)
  const body = useRef<HTMLDivElement>(null)
  const found = words.trim() ? partsWith(words) : undefined
  const open = (next: ManualLocation) => show([...followed, { ...next, asked: words }])
  function show(visits: typeof followed, asked = '') {
    setFollowed(visits)
    setWords(asked)
    search.current?.focus()
  }
  return (
    <OverlayDialog title={appText.help} width="w-200" initialFocus={search}>
      <TextField
        ref={search}
        label={text.search}
        labelShown={false}
        placeholder={text.search}
        autoComplete="off"
        value={words}
        onValue={setWords}
        onKeyDown={({ key }) => {
          if (key === 'Enter' && found?.[0]) open(found[0])
          // Focus the content, so that the browser scrolls it in response to the key.
          if (/^(Page|Arrow)(Up|Down)$/.test(key))
            body.current?.querySelector<HTMLElement>('article, button')?.focus()
        }}
      />
      <div ref={body} className="min-w-0">
        {found ? <Found parts={found} asked={words} onOpen={open} /> : <Page spot={spot} onOpen={open} />}
      </div>
      <div className="flex items-center gap-2">
        <Button disabled={!last} onClick={() => show(followed.slice(0, -1), last?.asked)}>
          {text.back}
        </Button>
        <Button onClick={() => open(spotAt(contents))}>{text.contents}</Button>
        <p className="grow text-ink-faint text-meta">{text.language}</p>
        <Dialog.Close render={<Button keys={counterText.keys.escape}>{text.close}</Button>} />
      </div>
    </OverlayDialog>
  )
}

/** The scroll position at which the reader left each visited page. *Back* restores it. */
const leftAt = new WeakMap<ManualLocation, number>()

function Page({ spot, onOpen }: { spot: ManualLocation; onOpen(spot: ManualLocation): void }) {
  const article = useRef<HTMLElement>(null)
  useEffect(() => {
    const top = leftAt.get(spot)
    // In newer browsers the scroll methods return a promise, which React would mistake for a clean-up function.
    if (top !== undefined) article.current?.scrollTo({ top })
    else article.current?.querySelectorAll('h1, h2, h3, h4')[spot.place]?.scrollIntoView()
  }, [spot])
  function follow({ target, currentTarget }: MouseEvent) {
    const page = (target as Element).closest<HTMLElement>('[data-page]')?.dataset.page
    if (!page) return
    leftAt.set(spot, currentTarget.scrollTop)
    onOpen(spotAt(page))
  }
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: the links are buttons, which keys click too
    <article
      ref={article}
      lang="en"
      // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reachable by keyboard
      tabIndex={0}
      // The space at the end lets the last heading reach the top.
      className={`manual ${bodyLook} ${spot.place > 0 ? 'after:block after:h-3/4' : ''}`}
      onClick={follow}
      // biome-ignore lint/security/noDangerouslySetInnerHtml: the build has put our own manual into this script
      dangerouslySetInnerHTML={{ __html: pageAsHtml(spot.page) }}
    />
  )
}

function Found({
  parts,
  asked,
  onOpen,
}: {
  parts: ManualSection[]
  asked: string
  onOpen(spot: ManualLocation): void
}) {
  if (parts.length === 0) return <p className={`${bodyLook} text-ink-soft`}>{text.nothing}</p>
  return (
    <ul lang="en" className={bodyLook}>
      {parts.map(part => (
        <li key={`${part.page} ${part.place}`}>
          <button
            type="button"
            className="flex w-full flex-wrap justify-between gap-x-4 rounded-control px-2.5 py-2 text-left -outline-offset-2 hover:bg-hover"
            onClick={() => onOpen(part)}
          >
            <span className="font-semibold">{part.title}</span>
            {part.place > 0 && <span className="text-ink-faint">{part.pageTitle}</span>}
            <span className="w-full truncate text-ink-soft text-meta">{excerptOf(part, asked)}</span>
          </button>
        </li>
      ))}
    </ul>
  )
}
