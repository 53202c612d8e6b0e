import type { KioskWelcome, KioskVisit as VisitView } from '#shared/audience/contract'
import { newId } from '#shared/base/ids'
import type { Input } from '#shared/contract/service'
import { audienceRulesOf, settingOf, venueCharges, venueOf } from '../../data/replica'
import { pictureUrl } from '../branding'
import { createAccounts, signOut } from './accounts'
import { openBaskets } from './baskets'
import { createBoxOffice, type KioskShop } from './box-office'
import { shownBranding } from './branding'
import { createCredentials } from './credentials'
import { devicesAt } from './devices'
import type { KioskDependencies } from './parts'
import { createProgramme } from './programme'
import { sendsMail } from './purchases'
import { createReceipts } from './receipts'
import { createServing } from './serving'
import { shownBasket } from './shown'
import type { Origin, Visit } from './visit'
import { createVisits } from './visits'
import { createWaitingList } from './waiting-list'

export { clearUp } from './pickup'
export type { Origin } from './visit'

export type KioskService = ReturnType<typeof createAudience>

/** The kiosk. Its pages can call only the methods of their own visit, and nothing else on the till. */
export function createAudience(parts: KioskDependencies) {
  const { replica, clock } = parts
  const programme = createProgramme(parts)
  const visits = createVisits(parts, {
    leave,
    freeBasket: visit => visit.atLast(async () => opened?.baskets.release(visit)),
  })
  const served = new WeakMap<Visit, ReturnType<typeof methodsOf>>()
  let opening: Promise<KioskShop> | undefined
  let opened: KioskShop | undefined

  async function openShop(): Promise<KioskShop> {
    try {
      const terminal = await parts.unattended()
      opened = {
        baskets: await openBaskets(parts, terminal, visits.all),
        serving: createServing(parts, terminal),
      }
      return opened
    } catch (error) {
      opening = undefined
      throw error
    }
  }

  const shop = () => (opening ??= openShop())

  async function stopPaying({ state: { paying } }: Visit) {
    if (paying) await parts.cardTerminal.abort({ taskId: paying.paymentId })
  }

  async function leave(visit: Visit): Promise<void> {
    signOut(parts, visit)
    await stopPaying(visit)
    await visit.atLast(async () => {
      // A sign-in might have been in progress.
      signOut(parts, visit)
      visit.stranger = newId()
      visit.last = undefined
      visit.paid = undefined
      await opened?.baskets.release(visit)
      // The next customer in the foyer has reserved nothing.
      visit.set({})
    })
  }

  function welcome({ origin }: Visit): KioskWelcome {
    const { name: venueName, timeZone = 'UTC', businessDayStartsAt } = venueOf(replica.state) ?? {}
    return {
      version: parts.auditLog.version ?? '',
      venueName,
      accent: settingOf(replica.state, 'venue')?.accent,
      branding: shownBranding(parts),
      deviceName: parts.terminalId,
      timeZone,
      businessDayStartsAt,
      clockOffsetMs: (origin.at === 'foyer' && parts.clock.offsetMs()) || undefined,
      languages: settingOf(replica.state, 'venue')?.languages,
      region: settingOf(replica.state, 'region'),
      // The list would reveal productions that are still drafts.
      charges: { ...venueCharges(replica.state), productions: undefined },
      rules: audienceRulesOf(replica.state),
      at: origin.at,
      sendsCodes: parts.accounts.sendsCodes(),
      sendsMail: sendsMail(parts),
      ...devicesAt(parts, origin),
    }
  }

  async function* follow(visit: Visit, signal: AbortSignal | undefined): AsyncGenerator<VisitView, void> {
    while (!signal?.aborted) {
      const { state } = visit
      const basket = opened?.baskets.of(visit)
      const { customer, paying, isPrinting } = state
      yield {
        basket: basket && shownBasket(basket, venueCharges(replica.state)),
        customer: customer?.profile,
        paying,
        isPrinting,
        reserved: opened?.baskets.reservedBy(visit) || undefined,
        key: customer?.key,
      }
      await visit.told.changed(state, signal)
    }
  }

  type Signal = AbortSignal | undefined
  const methodsOf = (visit: Visit) => ({
    ...createAccounts(parts, visit),
    ...createCredentials(parts, visit),
    ...createWaitingList(parts, visit),
    ...createBoxOffice(parts, visit, shop),
    ...createReceipts(parts, visit),
    welcome: () => welcome(visit),
    picture: ({ hash }: Input<'audience', 'picture'>) => pictureUrl(parts, hash),
    legal: ({ page }: Input<'audience', 'legal'>) => ({ text: settingOf(replica.state, 'branding')?.[page] }),
    events: (_: unknown, signal: Signal) => programme.events(signal),
    search: ({ text }: Input<'audience', 'search'>) => programme.search(text),
    inventory: ({ eventId }: Input<'audience', 'inventory'>, signal: Signal) =>
      programme.inventory(eventId, signal),
    visit: (_: unknown, signal: Signal) => follow(visit, signal),
    stay: () => visit.inTurn('stay', async () => opened?.baskets.extend(visit)),
    leave: () => leave(visit),
    stopPaying: () => stopPaying(visit),
  })

  return {
    /** Starts releasing expired reservations without waiting for a customer. @throws ClusterFailure */
    resume: async () => void (await shop()),

    /**
     * The methods available to a page's call. A connection is identified by the signal that aborts when it closes.
     * @param isActive whether the call indicates user activity
     */
    visitOf(origin: Origin, closed: AbortSignal, isActive: boolean) {
      const visit = visits.of(origin, closed)
      const methods = served.get(visit) ?? methodsOf(visit)
      served.set(visit, methods)
      if (isActive) visit.activeAt = clock.monotonic()
      return {
        ...methods,
        rejoin: ({ key }: Input<'audience', 'rejoin'>) => ({ key: visits.rejoin(origin, closed, key) }),
      }
    },
  }
}
