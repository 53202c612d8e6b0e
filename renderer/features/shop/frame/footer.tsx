import { Link } from 'wouter'
import { phoneLink } from '#shared/branding/phone-link'
import { shopPaths } from '#shared/shop/paths'
import { columnLook } from '../parts/controls'
import { useVenue } from '../state/venue'
import { text } from '../words'

const headingLook = 'pb-1 font-semibold text-ink'
const itemLook = 'block w-fit py-1.5 underline underline-offset-2'

export function Footer() {
  const { name, addressLine, phone, email, website, hours, hasTerms, hasPrivacy } = useVenue()
  const contacts = [
    [phone, phoneLink(phone)],
    [email, `mailto:${email}`],
    [website?.replace(/^https?:\/\/|\/$/g, ''), website],
  ]
  const pages = [
    [text.find.title, shopPaths.findTickets],
    [hasTerms && text.terms, shopPaths.terms],
    [hasPrivacy && text.privacy, shopPaths.privacy],
  ] as const
  return (
    <footer className="border-line border-t bg-surface py-6 text-ink-soft">
      <div className={`${columnLook} grid gap-5 sm:auto-cols-fr sm:grid-flow-col`}>
        <address className="not-italic">
          <bdi className={`${headingLook} block`}>{name}</bdi>
          <bdi className="block pb-1">{addressLine}</bdi>
          {contacts.map(
            ([label, href]) =>
              label && (
                <a key={href} href={href} className={itemLook}>
                  {label}
                </a>
              ),
          )}
        </address>
        {hours && (
          <div>
            <h2 className={headingLook}>{text.hours}</h2>
            <p dir="auto" className="whitespace-pre-line">
              {hours}
            </p>
          </div>
        )}
        <nav>
          {pages.map(
            ([label, href]) =>
              label && (
                <Link key={href} href={href} className={itemLook}>
                  {label}
                </Link>
              ),
          )}
        </nav>
      </div>
    </footer>
  )
}
