import { useState } from 'react'
import { isRefusal } from '#shared/contract/refusals'
import { seatName } from '#shared/seasons/card'
import type { SeasonRequest } from '#shared/seasons/contract'
import { datesIn, type Package, packageLimits } from '#shared/seasons/package'
import { useEvents } from '../../../stores/events'
import { terminal } from '../../../transport'
import { seasonsText } from '../../../ui/text/later'
import { useRead } from '../../../ui/use-latest'

const text = seasonsText.sale

type SeasonChoice = Pick<SeasonRequest, 'eventIds' | 'zone' | 'at'>

/**
 * The customer's request for a package, with the seats and map found for it. The seats and map are updated as other sales
 * are made.
 */
export function useRequest(pack: Package) {
  const { packageId } = pack
  // Keep the party and each package's selections when the customer asks about another package.
  const [priceTypes, setPeople] = useState<string[]>([])
  const [choices, setChoices] = useState<Record<string, SeasonChoice>>({})
  const choice = choices[packageId] ?? { eventIds: pack.choose ? [] : pack.eventIds }
  /** Why the last key press or click had no effect. */
  const [refused, refuse] = useState<string>()
  /** The digits typed before a price key or a row letter. */
  const [times, setTimes] = useState('')
  const { eventIds } = choice
  const hasDates = eventIds.length === datesIn(pack)
  const placesLeft = useEvents(({ byId }) =>
    eventIds.map(eventId => `${byId.get(eventId)?.left} ${byId.get(eventId)?.status}`).join(),
  )
  const request = { ...choice, priceTypes, packageId }
  const asked = JSON.stringify(request)
  const map = useRead(
    async () => (hasDates ? terminal.seasons.map({ packageId, eventIds }) : undefined),
    `${packageId} ${eventIds} ${placesLeft}`,
  )
  const proposal = useRead(
    async () =>
      hasDates && priceTypes.length > 0
        ? { asked, seen: await terminal.seasons.propose(request) }
        : undefined,
    asked + placesLeft,
  )
  const failed = [map.state, proposal.state].find(({ status }) => status === 'failed')
  function change(changed: Partial<SeasonChoice>) {
    refuse(undefined)
    setChoices(before => ({ ...before, [packageId]: { ...choice, ...before[packageId], ...changed } }))
  }
  /** Choosing an unavailable seat leaves the proposal unchanged. */
  async function sitAt(at: SeasonRequest['at']) {
    const asked = {
      ...request,
      at,
      zone: undefined,
      priceTypes: priceTypes[0] ? priceTypes : pack.prices.slice(0, 1).map(price => price.priceType),
    }
    const answer = await terminal.seasons
      .propose(asked)
      .catch((failure: unknown) => ({ failure, people: [] }))
    if (isRefusal(answer.failure, 'SEASON_REFUSED') && answer.failure.data.reason === 'no-seats')
      return refuse(text.notThere(asked.priceTypes.length))
    const { seat } =
      answer.people.find(person => person.seat.areaId === at?.areaId && person.seat.slot === at.slot) ?? {}
    change({ at: at && { ...at, name: seat && seatName(seat) }, zone: undefined })
  }
  return {
    request,
    hasDates,
    map: hasDates && map.state.status !== 'failed' ? map.answer : undefined,
    /** Kept while the next proposal loads, to avoid flicker. */
    shown: failed || priceTypes.length === 0 ? undefined : proposal.answer?.seen,
    /** Whether `shown` matches the current request. */
    isCurrent: !failed && proposal.answer?.asked === asked,
    failed,
    again: () => Promise.all([map.run(), proposal.run()]),
    refused,
    refuse,
    add(priceType: string, count: number) {
      refuse(
        priceTypes.length + count > packageLimits.people ? text.tooMany(packageLimits.people) : undefined,
      )
      setPeople(now =>
        now.length + count > packageLimits.people ? now : [...now, ...Array<string>(count).fill(priceType)],
      )
    },
    removeAt: (n: number) => setPeople(now => now.filter((_, at) => at !== n)),
    setZone: (zone: string) => change({ zone: zone || undefined, at: undefined }),
    sitAt,
    // A different first date may use a different plan, so only a seat chosen by name stays valid.
    setDates: (dates: string[]) => change({ eventIds: dates, ...(!choice.at?.name && { at: undefined }) }),
    times,
    setTimes,
  }
}
export type SeasonTicketDraft = ReturnType<typeof useRequest>
