import { Title } from '../parts/controls'
import { Pending } from '../parts/pending'
import { shop } from '../state/client'
import { useLoaded } from '../state/use-loaded'
import { text } from '../words'

export function LegalPage({ page }: { page: 'terms' | 'privacy' }) {
  const { value, failure } = useLoaded(page, () => shop.legal({ page }))
  if (!value) return <Pending failure={failure} />
  return (
    <>
      <Title>{text[page]}</Title>
      <p dir="auto" className="max-w-prose whitespace-pre-line leading-relaxed">
        {value.text}
      </p>
    </>
  )
}
