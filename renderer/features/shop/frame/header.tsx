import { Languages, Ticket } from 'lucide-react'
import { Link } from 'wouter'
import { languageNames, languages } from '#shared/base/language'
import { shopPaths } from '#shared/shop/paths'
import { columnLook } from '../parts/controls'
import { chooseLanguage, useShop, useVenue } from '../state/venue'
import { tell } from '../state/visit'
import { text } from '../words'

const controlLook =
  'flex min-h-10 min-w-10 shrink-0 items-center justify-center gap-1.5 rounded-control font-medium sm:px-2'

export function Header() {
  const { name, logo, isPractice } = useVenue()
  const language = useShop(state => state.language)
  return (
    <header>
      <div className="bg-(--color-marquee) text-on-accent [--focus:#fff]">
        <div className={`${columnLook} flex items-center gap-1 py-2 sm:py-3`}>
          <Link
            href={shopPaths.programme}
            className="mr-auto flex min-h-10 min-w-0 items-center gap-3 text-tender sm:text-title"
          >
            {/* Logos are drawn for white paper. */}
            {logo && (
              <img
                src={shopPaths.picture(logo)}
                alt=""
                className="h-10 max-w-24 shrink-0 rounded-key bg-[#fff] object-contain p-1"
              />
            )}
            <bdi className="line-clamp-2">{name || text.toProgramme}</bdi>
          </Link>
          <Link href={shopPaths.findTickets} className={controlLook}>
            <Ticket aria-hidden className="size-4.5" />
            <span className="max-sm:sr-only">{text.find.short}</span>
          </Link>
          <div className={`${controlLook} relative uppercase has-focus-visible:outline-3`}>
            <Languages aria-hidden className="size-4.5" />
            <span aria-hidden>{language}</span>
            <select
              aria-label={text.language}
              value={language}
              onChange={event => chooseLanguage(event.target.value).catch(tell)}
              className="absolute inset-0 size-full cursor-pointer bg-surface text-ink opacity-0"
            >
              {languages.map(one => (
                <option key={one} value={one} lang={one}>
                  {languageNames[one]}
                </option>
              ))}
            </select>
          </div>
        </div>
      </div>
      {isPractice && (
        <p className="bg-warn-soft px-4 py-1.5 text-center text-meta text-warn">{text.practice}</p>
      )}
    </header>
  )
}
