import { useState } from 'react'
import type { SeasonWish } from '#shared/seasons/contract'
import { datesIn, type Package, packageLimits } from '#shared/seasons/package'
import { useEvents } from '../../../stores/events'
import { terminal } from '../../../transport'
import { useRead } from '../../../ui/use-latest'

type Choice = Pick<SeasonWish, 'eventIds' | 'priceTypes' | 'zone' | 'at'>

/** What the guest wants of a package, with the seats and the map that the till finds for it. They follow other sales. */
export function useWish(pack: Package) {
  const { packageId } = pack
  const [choice, setChoice] = useState<Choice>({ eventIds: pack.choose ? [] : pack.eventIds, priceTypes: [] })
  const { eventIds, priceTypes } = choice
  const hasDates = eventIds.length === datesIn(pack)
  const placesLeft = useEvents(({ byId }) =>
    eventIds.map(eventId => `${byId.get(eventId)?.left} ${byId.get(eventId)?.status}`).join(),
  )
  const wish = { ...choice, packageId }
  const asked = JSON.stringify(wish)
  const map = useRead(
    async () => (hasDates ? terminal.seasons.map({ packageId, eventIds }) : undefined),
    `${eventIds} ${placesLeft}`,
  )
  const proposal = useRead(
    async () =>
      hasDates && priceTypes.length > 0 ? { asked, seen: await terminal.seasons.propose(wish) } : undefined,
    asked + placesLeft,
  )
  const failed = [map.state, proposal.state].find(({ status }) => status === 'failed')
  const change = (changed: (before: Choice) => Partial<Choice>) =>
    setChoice(before => ({ ...before, ...changed(before) }))
  return {
    wish,
    hasDates,
    map: hasDates && map.state.status !== 'failed' ? map.answer : undefined,
    /** Stays while the next one is on its way, so that nothing flickers. */
    shown: failed || priceTypes.length === 0 ? undefined : proposal.answer?.seen,
    /** Whether `shown` is the answer to `wish`. */
    isCurrent: !failed && proposal.answer?.asked === asked,
    failed,
    again: () => Promise.all([map.run(), proposal.run()]),
    add: (priceType: string) =>
      change(now => ({ priceTypes: [...now.priceTypes, priceType].slice(0, packageLimits.people) })),
    removeAt: (n: number) => change(now => ({ priceTypes: now.priceTypes.filter((_, at) => at !== n) })),
    setZone: (zone: string) => change(() => ({ zone: zone || undefined, at: undefined })),
    sitAt: (at: SeasonWish['at']) => change(() => ({ at, zone: undefined })),
    // Another first date may have another plan.
    setDates: (dates: string[]) => change(() => ({ eventIds: dates, at: undefined })),
  }
}
export type Wish = ReturnType<typeof useWish>
