import { CalendarDays, Languages, type LucideIcon, RotateCcw, ScanLine, UserRound } from 'lucide-react'
import { languageNames, languages } from '#shared/base/language'
import { classes } from '../../../ui/classes'
import { useLogo } from '../state/pictures'
import { go, leave, showIn, tellFailure, useVisit, useWelcome, useWindow } from '../state/visit'
import { text } from '../words'

/** The kiosk's header. During payment or printing, only the language switch is available. */
export function Marquee() {
  const { venueName, prints, at } = useWelcome()
  const logo = useLogo()
  const language = useWindow(state => state.language)
  const shown = useVisit(({ view }) => (view.is === 'sign-in' ? 'account' : view.is))
  const isServed = useVisit(state => state.service !== undefined)
  const isSignedIn = useVisit(state => state.customer !== undefined)
  const hasBegun = useVisit(state => Boolean(state.customer ?? state.basket))
  const other = languages[(languages.indexOf(language) + 1) % languages.length] ?? language
  const parts = [
    ['programme', CalendarDays, text.programme.title],
    ['collect', ScanLine, prints ? text.collect.short : text.collect.findShort],
    ['account', UserRound, isSignedIn ? text.account.short : text.account.signIn],
  ] as const
  return (
    <header className="flex flex-wrap items-center gap-x-1 bg-(--color-marquee) px-3 py-1 text-on-accent [--focus:#fff] sm:px-5 sm:py-2">
      {logo && (
        <img src={logo} alt="" className="mr-2 h-9 max-w-1/4 rounded-[6px] bg-[#fff] object-contain p-1" />
      )}
      <p dir="auto" className="w-0 grow truncate text-left text-title tracking-tight sm:text-figure">
        {venueName ?? text.boxOffice}
      </p>
      {at === 'foyer' && hasBegun && !isServed && (
        <Tab icon={RotateCcw} words={text.startAgain} onClick={leave} />
      )}
      {!isServed && (
        <nav className="flex gap-1 portrait:order-last portrait:w-full portrait:*:grow">
          {parts.map(([is, icon, words]) => (
            <Tab key={is} icon={icon} words={words} isCurrent={is === shown} onClick={() => go({ is })} />
          ))}
        </nav>
      )}
      <Tab
        icon={Languages}
        words={languageNames[other]}
        lang={other}
        onClick={() => showIn(other).catch(tellFailure)}
      />
    </header>
  )
}

function Tab(props: {
  icon: LucideIcon
  words: string
  lang?: string
  isCurrent?: boolean
  onClick(): void
}) {
  const { icon: Icon, words, isCurrent = false, ...rest } = props
  return (
    <button
      type="button"
      {...rest}
      aria-current={isCurrent ? 'page' : undefined}
      className={classes(
        'flex min-h-10 items-center justify-center gap-2 whitespace-nowrap rounded-full px-2 font-semibold sm:px-3.5',
        isCurrent && 'bg-on-accent/20',
      )}
    >
      <Icon aria-hidden className={classes('size-4.5', !rest.lang && 'max-lg:hidden')} />
      {words}
    </button>
  )
}
