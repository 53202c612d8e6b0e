import { X } from 'lucide-react'
import { useState } from 'react'
import type { LegalPage } from '#shared/branding/branding'
import { phoneLink } from '#shared/branding/phone-link'
import { useRead } from '../../../ui/use-latest'
import { boxOffice, useWelcome } from '../state/visit'
import { troubleOf } from '../troubles'
import { text } from '../words'
import { TroubleWords } from './trouble-words'

const linkLook = 'inline-flex min-h-10 items-center text-accent underline'

/** How to reach the box office. The foyer kiosk shows no links, because they would lead away from it. */
export function Footer() {
  const { branding, at, venueName } = useWelcome()
  const { phone, email, website, hours, legalPages = [] } = branding ?? {}
  const ways = [
    { words: phone, href: phoneLink(phone) },
    { words: email, href: `mailto:${email}` },
    { words: website?.replace(/^https?:\/\//, ''), href: website },
  ].filter(({ words }) => words)
  if (ways.length === 0 && !hours && legalPages.length === 0) return null
  return (
    <footer className="mt-auto flex flex-wrap items-start justify-between gap-x-8 gap-y-1 border-line border-t pt-3 text-ink-soft">
      <p dir="auto" className="whitespace-pre-line py-2.5">
        <strong className="block text-ink">{venueName}</strong>
        {hours}
      </p>
      <p className="flex min-h-10 flex-wrap items-center gap-x-5">
        {ways.map(({ words, href }) =>
          at === 'foyer' ? (
            <span key={href}>{words}</span>
          ) : (
            <a key={href} href={href} target="_blank" rel="noreferrer" className={linkLook}>
              {words}
            </a>
          ),
        )}
      </p>
      <LegalLinks />
    </footer>
  )
}

/** The texts open over the screen, so that a half-filled form is kept. */
export function LegalLinks() {
  const [shown, show] = useState<LegalPage>()
  return (
    <div className="flex flex-wrap gap-x-5 empty:hidden">
      {useWelcome().branding?.legalPages.map(page => (
        <button key={page} type="button" className={linkLook} onClick={() => show(page)}>
          {text.legal[page]}
        </button>
      ))}
      {shown && <LegalText page={shown} onClose={() => show(undefined)} />}
    </div>
  )
}

const openAtOnce = (dialog: HTMLDialogElement | null) => dialog?.showModal()

function LegalText({ page, onClose }: { page: LegalPage; onClose(): void }) {
  const { answer, state } = useRead(() => boxOffice.legal({ page }), page)
  return (
    <dialog
      ref={openAtOnce}
      aria-label={text.legal[page]}
      onClose={onClose}
      className="m-auto w-160 rounded-card bg-surface text-ink shadow-dialog backdrop:bg-[#000a]"
    >
      <div className="sticky top-0 flex items-center justify-between bg-surface py-2 pr-2 pl-5">
        <h2 className="text-title">{text.legal[page]}</h2>
        <button
          type="button"
          aria-label={text.close}
          className="grid size-10 shrink-0 place-items-center"
          onClick={({ currentTarget }) => currentTarget.closest('dialog')?.close()}
        >
          <X aria-hidden className="size-5" />
        </button>
      </div>
      <div dir="auto" className="whitespace-pre-line px-5 pb-5">
        {state.status === 'failed' ? <TroubleWords trouble={troubleOf(state.failure)} /> : answer?.text}
      </div>
    </dialog>
  )
}
