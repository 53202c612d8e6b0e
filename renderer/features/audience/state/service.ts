import type { KioskSaleResult } from '#shared/audience/contract'
import { isRefusal } from '#shared/contract/refusals'
import { connected } from '../../../stores/follow-feed'
import { Disconnected, isCertain } from '../../../transport/failures'
import { notPaid } from '../troubles'
import { text } from '../words'
import { type KioskView, pathOf } from './address'
import { chosen } from './basket'
import { keepCode } from './kept-codes'
import {
  boxOffice,
  go,
  isInFoyer,
  type KioskServiceState,
  leave,
  tell,
  tellFailure,
  useVisit,
  useWindow,
} from './visit'

type KioskServiceResult = KioskSaleResult | KioskServiceState | undefined

/** Covers the whole window during payment or printing, then shows the outcome. A second touch is ignored. */
async function serve(work: () => Promise<KioskServiceResult>): Promise<void> {
  if (useVisit.getState().service) return
  useVisit.setState({ service: { is: 'working' }, notice: undefined })
  const service = await work().then(shown, failed)
  useVisit.setState({ service, touchedAt: performance.now() })
}

function shown(ending: KioskServiceResult): KioskServiceState | undefined {
  if (ending?.is !== 'not-paid') return ending
  tell(() => notPaid(ending.why))
  return undefined
}

function failed(failure: unknown): KioskServiceState | undefined {
  if (!isCertain(failure)) return { is: 'lost' }
  if (isRefusal(failure, 'NOT_FOUND')) tell(() => text.refused.noSuchOrder)
  else tellFailure(failure)
  return undefined
}

/** Places the order, unless a pending request has changed the basket since the customer last saw it. */
function order(send: (input: Parameters<typeof boxOffice.buy>[0]) => Promise<KioskServiceResult>) {
  const seen = useVisit.getState().basket
  return serve(async () => {
    await chosen()
    const { basket } = useVisit.getState()
    if (!basket || basket.totalMinor !== seen?.totalMinor) return undefined
    return send({ orderId: basket.orderId, language: useWindow.getState().language })
  })
}

export const buy = () => order(input => boxOffice.buy(input))

const breakAtMostMs = 2 * 60_000

/** If a phone loses the response, it retries after reconnecting. If that also fails, the outcome is unknown. */
async function acrossBreak<Answer>(ask: () => Promise<Answer>): Promise<Answer> {
  try {
    return await ask()
  } catch (failure) {
    if (isInFoyer() || !(failure instanceof Disconnected) || isCertain(failure)) throw failure
    await connected(AbortSignal.timeout(breakAtMostMs))
    return ask().catch(() => Promise.reject(failure))
  }
}

export const reserve = (guest?: Parameters<typeof boxOffice.reserve>[0]['guest']) =>
  order(async input => {
    const { hasSlip, mailedTo, ...reserved } = await acrossBreak(() => boxOffice.reserve({ ...input, guest }))
    keepCode(reserved.code)
    // Update the history, so that a reload shows the reservation rather than the event.
    const view: KioskView = { is: useVisit.getState().customer ? 'account' : 'collect' }
    if (!isInFoyer()) history.pushState(view, '', pathOf(view))
    return { is: hasSlip ? 'slip' : 'reserved', order: reserved, mailedTo }
  })

/** @param codes the possible readings of one code */
export const collect = (codes: string[]) => serve(() => boxOffice.collect({ codes }))

export const collectByCard = (number: string, cardLastFour: string) =>
  serve(() => boxOffice.collectByCard({ number, cardLastFour }))

/** Resets the foyer kiosk for the next customer. On their own phone, a customer stays signed in. */
export function finish(): void {
  if (isInFoyer()) {
    leave()
    return
  }
  useVisit.setState({ service: undefined })
  go({ is: 'programme' })
}
