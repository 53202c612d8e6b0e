import { useMemo, useState } from 'react'
import { useLocation } from 'wouter'
import type { Sentence } from '#shared/languages/sentence'
import { canBeTaken, slotState, withSlots } from '#shared/selling/occupancy'
import type { ShopOutput } from '#shared/shop/contract'
import { shopPaths } from '#shared/shop/paths'
import { areaOf, labelOf, marksOf, planOfInventory, rowOf, seatAt } from '../../../seat-plan/plan'
import { kept } from '../../audience/basket/requests'
import { isOpen, useSeating } from '../../audience/event/seating'
import { explain } from '../parts/problem'
import { isRefused } from '../state/client'
import { useVenue } from '../state/venue'
import { choose, useVisit } from '../state/visit'
import { named, text, words } from '../words'
import {
  companionsOf,
  type Draft,
  kindAt,
  needsSeat,
  placeAt,
  spaceOf,
  wantedFor,
  without,
  withSeat,
} from './draft'

export type Choice = ReturnType<typeof useChoice>

/** The customer's tickets for one performance: those in the basket, until they change something. */
export function useChoice(
  { seats, companionPrices }: ShopOutput<'performance'>,
  { states, onSale }: ShopOutput<'availability'>,
) {
  const say = words.shopSeatsText
  const { placesAtMost } = useVenue()
  const [, navigate] = useLocation()
  const basket = useVisit(state => state.basket)
  const [edited, setEdited] = useState<Draft>()
  const [outcome, setOutcome] = useState<{ failure?: unknown; hint?: Sentence | undefined }>({})
  const [isBusy, setBusy] = useState(false)

  const plan = useMemo(() => planOfInventory(seats), [seats])
  const held = useMemo(
    () => basket?.lines.filter(line => line.eventId === seats.event.eventId) ?? [],
    [basket, seats],
  )
  const others = basket?.lines.filter(line => !held.includes(line)) ?? []
  // The shop reports the customer's own seats as sold too.
  const areas = useMemo(
    () =>
      seats.areas.map(entry => {
        const { areaId } = entry.area
        const own = held
          .filter(line => line.areaId === areaId)
          .map(({ slot }) => [slot, slotState.free] as const)
        return { ...entry, states: withSlots(states[areaId] ?? '', own) }
      }),
    [seats, states, held],
  )
  const onSaleKey = JSON.stringify(onSale)
  // biome-ignore lint/correctness/useExhaustiveDependencies: each poll brings a new list, which must not redraw the plan
  const offers = useMemo(
    () =>
      seats.ticketTypes
        .filter(({ type }) => onSale.includes(type))
        .map(type => ({ type, whyNot: undefined })),
    [seats, onSaleKey],
  )

  const wanted =
    edited ??
    held.flatMap(line => {
      const type = seats.ticketTypes.find(({ type }) => type === line.ticketType)
      const prices = [...(type?.prices ?? []), companionPrices[line.ticketType]]
      const price = prices.find(one => one?.priceType === line.priceType)
      return type && price ? { type, price, seat: seatAt(plan, line) } : []
    })
  const isGone = (seat: number) => {
    const { areaId, slot } = placeAt(plan, seat)
    return !canBeTaken(areas.find(({ area }) => area.areaId === areaId)?.states[slot])
  }
  // While the seats are being held, a poll may already show them as taken.
  const lost = isBusy ? [] : wanted.filter(({ seat }) => seat !== undefined && isGone(seat))
  const draft = lost.reduce<Draft>((rest, ticket) => without(plan, rest, ticket), wanted)
  const chosen = draft.flatMap(({ seat }) => seat ?? [])
  const sale = useSeating(
    { areas, plan },
    offers,
    chosen.map(seat => placeAt(plan, seat)),
  )

  const nameOf = (seat: number) =>
    `${named(areaOf(plan, seat).name)} · ${words.placeText.inRow(rowOf(plan, seat).label, labelOf(plan, seat), 1)}`
  const typeAt = (seat: number) => (isOpen(sale, seat) ? sale.soldAs[plan.zone[seat] ?? -1]?.type : undefined)

  /** @returns false if the change was refused */
  function change(next: Draft, hint?: Sentence): boolean {
    if (isBusy) return false
    const fits = next.length <= draft.length || others.length + next.length <= placesAtMost
    if (fits) setEdited(next)
    setOutcome({ hint: fits ? hint : text.problems.tooMany(placesAtMost) })
    return fits
  }

  /** A wheelchair space comes with its companion seat, whichever of the two is touched. */
  function toggle(seat: number): boolean {
    const own = draft.find(ticket => ticket.seat === seat)
    if (own) return change(without(plan, draft, own))
    if (!typeAt(seat)) return false
    const space = kindAt(plan, seat) === 'companion' ? spaceOf(plan, seat) : seat
    const type = space !== undefined && typeAt(space)
    if (!type) return change(draft, say.spaceNeeded)
    const first = chosen.includes(space) ? draft : withSeat(draft, type, space)
    const companion = space === seat ? companionsOf(plan, space).find(typeAt) : seat
    const itsType = companion !== undefined && typeAt(companion)
    const isRestricted = kindAt(plan, seat) === 'restricted-view'
    if (!itsType)
      return change(
        first,
        isRestricted ? say.restricted(nameOf(seat), named(marksOf(plan, seat).viewNote ?? '')) : undefined,
      )
    const isAccompanied = companionsOf(plan, space).some(one => chosen.includes(one))
    const both = withSeat(
      first,
      itsType,
      companion,
      isAccompanied ? undefined : companionPrices[itsType.type],
    )
    return change(both, space === seat ? say.companionAdded : undefined)
  }

  /** Holds the tickets, and goes on to the checkout unless there are new seats to look at. @returns whether it succeeded */
  async function hold(): Promise<boolean> {
    if (isBusy) return false
    setBusy(true)
    setEdited(draft)
    setOutcome({})
    try {
      if (!(await choose([...kept(others), ...wantedFor(plan, draft)]))) return false
      setEdited(undefined)
      if (draft.length > 0 && !draft.some(needsSeat)) navigate(shopPaths.checkout)
      return true
    } catch (failure) {
      setOutcome({ failure })
      return false
    } finally {
      setBusy(false)
    }
  }

  const { failure, hint } = outcome
  const problem =
    lost.length > 0
      ? say.lost(lost.flatMap(({ seat }) => (seat === undefined ? [] : nameOf(seat))))
      : failure !== undefined && explain(failure)
  const spaces = [...plan.kind.keys()].filter(
    seat =>
      kindAt(plan, seat) === 'wheelchair' &&
      !chosen.includes(seat) &&
      !isGone(seat) &&
      sale.soldAs[plan.zone[seat] ?? -1],
  )
  return {
    sale,
    draft,
    chosen,
    companionPrices,
    currency: seats.event.currency,
    isBusy,
    isHeld: !edited && held.length > 0,
    isUnderWay: draft.length + held.length > 0,
    problem,
    hint,
    stranded: isRefused(failure, 'SEAT_STRANDED') ? seatAt(plan, failure.data) : undefined,
    /** The wheelchair space to offer next, preferably one whose companion seat is available. */
    space: spaces.find(space => companionsOf(plan, space).some(seat => !isGone(seat))) ?? spaces[0],
    nameOf,
    change,
    toggle,
    hold,
  }
}
