import { Dialog } from '@base-ui/react/dialog'
import { type MouseEvent, useRef, useState } from 'react'
import { useLocation } from 'wouter'
import { useDeclared } from '../../declared/features'
import { Button } from '../../ui/button'
import { OverlayDialog } from '../../ui/overlay-dialog'
import { appText, counterText } from '../../ui/text'
import './help.css'
import { contents, pageAsHtml } from './manual'

const text = appText.help

/** The manual, opened at the page of the screen in view. It needs no network. */
export function HelpDialog() {
  const [location] = useLocation()
  const own = [...useDeclared('pages'), ...useDeclared('screens')].find(({ path }) =>
    location.startsWith(path.replace(/\/\*\??$/, '')),
  )
  const [page, setPage] = useState<string>(own?.help ?? contents)
  const article = useRef<HTMLElement>(null)
  function open(next: string) {
    setPage(next)
    article.current?.focus()
    article.current?.scrollTo(0, 0)
  }
  function follow({ target }: MouseEvent) {
    const next = (target as Element).closest<HTMLElement>('[data-page]')?.dataset.page
    if (next) open(next)
  }
  return (
    <OverlayDialog title={text.title} width="w-200" initialFocus={article}>
      {/* biome-ignore lint/a11y/useKeyWithClickEvents: the links are buttons, which keys click too */}
      <article
        ref={article}
        lang="en"
        // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reachable by keyboard
        tabIndex={0}
        className="manual h-[calc(100dvh---spacing(62))] overflow-y-auto pr-2 outline-none"
        onClick={follow}
        // biome-ignore lint/security/noDangerouslySetInnerHtml: the build has put our own manual into this script
        dangerouslySetInnerHTML={{ __html: pageAsHtml(page) }}
      />
      <div className="flex items-center gap-2">
        <Button onClick={() => open(contents)}>{text.contents}</Button>
        <p className="grow text-ink-faint text-meta">{text.language}</p>
        <Dialog.Close render={<Button keys={counterText.keys.escape}>{text.close}</Button>} />
      </div>
    </OverlayDialog>
  )
}
