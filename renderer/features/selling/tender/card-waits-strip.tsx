import { Link } from 'wouter'
import { Banner } from '../../../ui/banner'
import { tenderText } from '../../../ui/text'

const text = tenderText.card.elsewhere

/** Shown on all other screens while the counter has a card payment pending. */
export function CardWaitsStrip() {
  const back = (
    <Link href="/counter" className="whitespace-nowrap text-accent text-label underline">
      {text.back}
    </Link>
  )
  return (
    <Banner tone="warn" title={text.title} actions={back}>
      {text.why}
    </Banner>
  )
}
