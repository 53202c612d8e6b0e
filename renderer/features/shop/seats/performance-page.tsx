import { BasketBar } from '../basket/basket-bar'
import { Title } from '../parts/controls'
import { Pending } from '../parts/pending'
import { shop } from '../state/client'
import { useLoaded } from '../state/use-loaded'
import { named } from '../words'

export default function PerformancePage({ eventId }: { eventId: string }) {
  const { value, failure } = useLoaded(eventId, () => shop.performance({ eventId }))
  if (!value) return <Pending failure={failure} />
  return (
    <>
      <Title>{named(value.performance.name)}</Title>
      <BasketBar />
    </>
  )
}
