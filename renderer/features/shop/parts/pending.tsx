import type { ReactNode } from 'react'
import { Link } from 'wouter'
import type { Sentence } from '#shared/languages/sentence'
import { shopPaths } from '#shared/shop/paths'
import { Spinner } from '../../../ui/spinner'
import { isPassing } from '../state/client'
import { text } from '../words'
import { buttonLook, Title } from './controls'
import { explain } from './problem'

/** A page that consists of one message. */
export const Message = ({ what, next, children }: Sentence & { children?: ReactNode }) => (
  <div className="mx-auto grid max-w-120 justify-items-center gap-4 px-4 py-12 text-center">
    <Title key={what} className="text-figure">
      {what.replace(/\.$/, '')}
    </Title>
    <p className="text-ink-soft">{next}</p>
    {children}
  </div>
)

export const ToProgramme = () => (
  <Link href={shopPaths.programme} className={buttonLook}>
    {text.toProgramme}
  </Link>
)

export const NotFound = () => (
  <Message {...text.notFound}>
    <ToProgramme />
  </Message>
)

/** Takes the place of a page whose data is loading, or has failed to load. */
export function Pending({ failure }: { failure?: unknown }) {
  if (failure !== undefined)
    return isPassing(failure) ? <Message what={explain(failure).what} next={text.retrying} /> : <NotFound />
  return (
    <p role="status" className="grid min-h-[70dvh] place-items-center text-ink-soft">
      <Spinner size={32} />
      <span className="sr-only">{text.loading}</span>
    </p>
  )
}
