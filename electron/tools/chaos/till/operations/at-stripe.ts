import type { ChaosStandIn, ChaosWindow } from '../window'
import type { ChaosOperation } from './operation'

/* What happens at Stripe without any till's doing. Only the process that has the stand-in can play these. */

type AtStripe = Pick<ChaosWindow, 'standIn' | 'random'>

/** An operation on one of the stand-in's objects. */
function acting<Subject>(
  name: string,
  weight: number,
  candidates: (standIn: ChaosStandIn) => readonly Subject[],
  act: (standIn: ChaosStandIn, subject: Subject, random: AtStripe['random']) => unknown,
) {
  return {
    name,
    weight,
    isForStripe: true,
    can: ({ standIn }: AtStripe) => standIn !== undefined && candidates(standIn).length > 0,
    async run({ standIn, random }: AtStripe) {
      if (standIn) act(standIn, random.pick(candidates(standIn)), random)
    },
  } satisfies ChaosOperation
}

/** The undisputed payments that have not been refunded in full. */
function refundable({ intents, refunds, disputed }: ChaosStandIn) {
  const made = refunds().filter(({ status }) => status !== 'failed')
  return intents().flatMap(({ id, status, amount }) => {
    const left = made.reduce((rest, one) => rest - (one.payment_intent === id ? one.amount : 0), amount)
    return status === 'succeeded' && left > 0 && !disputed.has(id) ? { id, left } : []
  })
}

const requests = [/./, /^POST/, /refunds/, /^POST .*refunds/, /capture|cancel/, /payment_links/]

export const operationsAtStripe = [
  acting(
    'fail a refund',
    2,
    ({ refunds }) => refunds().filter(({ status }) => status !== 'failed'),
    ({ failRefund }, { id }) => failRefund(id),
  ),
  acting('refund in the dashboard', 0.7, refundable, ({ refundInDashboard }, { id, left }, random) =>
    refundInDashboard(id, random.pick([left, 1 + random.below(left)])),
  ),
  acting('dispute a payment', 0.5, refundable, ({ dispute, disputed }, { id }) => {
    dispute(id)
    disputed.set(id, 'open')
  }),
  acting(
    'close a dispute',
    1,
    ({ disputed }) => [...disputed.keys()].filter(id => disputed.get(id) === 'open'),
    ({ closeDispute, disputed }, id, random) => {
      const outcome = random.pick(['won', 'lost'] as const)
      closeDispute(id, outcome)
      disputed.set(id, outcome)
    },
  ),
  acting(
    'let an authorisation lapse',
    1,
    ({ intents }) => intents().filter(({ status }) => status === 'requires_capture'),
    ({ lapse }, { id }) => lapse(id),
  ),
  acting(
    'empty or fill the balance',
    0.5,
    () => [true, false],
    ({ holdRefunds }, isHeld) => holdRefunds(isHeld),
  ),
  acting(
    'spoil requests to Stripe',
    1,
    () => requests,
    ({ fail, faults }, match, { pick }) =>
      faults.push(
        fail(match, pick([429, 500, 'lost-request', 'lost-response'] as const), {
          times: pick([1, 2, 2]),
          after: pick([true, false]),
        }),
      ),
  ),
]
