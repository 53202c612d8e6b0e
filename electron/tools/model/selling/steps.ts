import type { ModelStep } from '../search'
import { answered, toldAsItIs, unanswered } from './answers'
import { carryOut, endLease } from './etcd'
import { normalForm } from './normal-form'
import type { ModelRequest } from './requests/request'
import type { SellingRuleFilter } from './rules'
import {
  idOf,
  key,
  type ModelSubject,
  type ModelTill,
  read,
  type SellingFaultBudget,
  type SellingModelState,
  type TerminalName,
  terminalNames,
  withTill,
} from './state'
import { fenceBasketTxn, fenceOrderTxn, tombstoneTxn } from './transactions'

/** All possible next steps. */
export function stepsFrom(
  state: SellingModelState,
  requests: readonly ModelRequest[],
  keeps: SellingRuleFilter,
): ModelStep<SellingModelState>[] {
  const steps: ModelStep<SellingModelState>[] = []
  const add = (says: string, after: SellingModelState | undefined, spent?: SellingFaultBudget) => {
    if (after) steps.push({ says, after: normalForm(spent ? { ...after, left: spent } : after) })
  }
  requests.forEach((request, n) => {
    if ((state.left.requests[n] ?? 0) === 0) return
    const left = { ...state.left, requests: state.left.requests.with(n, (state.left.requests[n] ?? 0) - 1) }
    add(request.says, request.begin(state, keeps), left)
  })
  for (const by of terminalNames) stepsOfTerminal(state, by, keeps, add)
  stepsOfTheWorld(state, add)
  return steps
}

type AddSellingStep = (says: string, after: SellingModelState | undefined, spent?: SellingFaultBudget) => void

/** A terminal's steps: responses and timeouts, background work, crashes and restarts. */
function stepsOfTerminal(
  state: SellingModelState,
  by: TerminalName,
  keeps: SellingRuleFilter,
  add: AddSellingStep,
) {
  const { left } = state
  const till = state.tills[by]
  if (till.status === 'crashed') {
    add(`${by} restarts and reads its journal`, restarted(state, by))
    return
  }
  if (left.crashes > 0) add(`${by} crashes`, crashed(state, by), { ...left, crashes: left.crashes - 1 })
  const { waiting } = till
  if (waiting) {
    add(`the cluster responds to “${waiting.says}”`, answered(state, by, keeps))
    if (left.silences > 0)
      add(`“${waiting.says}” times out but may still be applied`, unanswered(state, by, keeps), {
        ...left,
        silences: left.silences - 1,
      })
    return
  }
  if (till.unanswered && left.resends > 0)
    add(
      `${by} resends “${till.unanswered.says}”`,
      withTill(state, by, { waiting: till.unanswered, unanswered: undefined }),
      { ...left, resends: left.resends - 1 },
    )
  for (const matter of till.unsettled)
    add(`${by} resolves the outcome of “${idOf(matter)}”`, settling(state, by, matter, keeps))
  if (till.status === 'recovering' && till.unsettled.length === 0)
    add(`${by} finishes recovery and reports any remaining requests as failed`, recovered(state, by))
  if (till.basket?.outcomeUnknown) add(`${by} fences its basket`, fencing(state, by, till.basket, keeps))
  for (const lease of till.dropped)
    if (till.basket?.lease !== lease && state.leases.includes(lease))
      add(`${by} revokes its lease ${lease}`, revoked(state, by, lease))
}

function stepsOfTheWorld(state: SellingModelState, add: AddSellingStep) {
  const { left } = state
  for (const message of state.late)
    add(`the delayed request “${message.says}” reaches the cluster`, {
      ...carryOut(state, message.txn).state,
      late: state.late.filter(other => other !== message),
    })
  if (left.leaseEnds > 0)
    for (const lease of state.leases)
      add(`lease ${lease} expires`, endLease(state, lease), { ...left, leaseEnds: left.leaseEnds - 1 })
  for (const [order, word] of Object.entries(state.device)) {
    if (word !== 'asked') continue
    for (const last of ['paid', 'declined'] as const)
      add(`the card reader reports “${last}” for ${order}`, {
        ...state,
        device: { ...state.device, [order]: last },
      })
  }
}

/** Settles a `ModelSubject` with a tombstone or a fence. If that rule is disabled, relies on a plain read instead. */
function settling(
  state: SellingModelState,
  by: TerminalName,
  matter: ModelSubject,
  keeps: SellingRuleFilter,
): SellingModelState {
  const believesRead =
    !keeps(matter.operation ? 'fence' : 'tombstone') ||
    (state.tills[by].status === 'recovering' && !keeps('recoverySettles'))
  if (believesRead) return toldAsItIs(state, by, matter, keeps)
  const order = read(state, 'order', key.order(matter.order))
  const txn =
    matter.operation && order ? fenceOrderTxn(state, matter.order, order) : tombstoneTxn(matter.order)
  return withTill(state, by, {
    waiting: { says: `resolve the outcome of ${idOf(matter)}`, txn, purpose: { step: 'settle', matter } },
    unanswered: undefined,
  })
}

const fencing = (
  state: SellingModelState,
  by: TerminalName,
  basket: NonNullable<ModelTill['basket']>,
  keeps: SellingRuleFilter,
): SellingModelState =>
  withTill(state, by, {
    waiting: {
      says: `fence basket ${basket.id}`,
      txn: fenceBasketTxn(keeps, basket),
      purpose: { step: 'basket', after: basket, opens: false },
    },
  })

/**
 * A crash wipes the terminal's memory, including its pending message. The journal survives, as do the outcomes already
 * shown to the cashier.
 */
function crashed(state: SellingModelState, by: TerminalName): SellingModelState {
  const { waiting } = state.tills[by]
  return {
    ...withTill(state, by, {
      status: 'crashed',
      basket: undefined,
      waiting: undefined,
      unanswered: undefined,
      lease: 0,
      dropped: [],
      unsettled: [],
    }),
    late: waiting ? [...state.late, waiting] : state.late,
  }
}

const restarted = (state: SellingModelState, by: TerminalName): SellingModelState =>
  withTill(state, by, { status: 'recovering', unsettled: state.tills[by].journal })

function recovered(state: SellingModelState, by: TerminalName): SellingModelState {
  const { told } = state.tills[by]
  return withTill(state, by, {
    status: 'running',
    told: Object.fromEntries(
      Object.entries(told).map(([id, word]) => [
        id,
        word !== 'asked' ? word : id.includes(' ') ? 'not done' : 'not made',
      ]),
    ),
  })
}

/** Revokes a dropped lease. The terminal assumes that none of its own keys are attached to the lease. */
function revoked(state: SellingModelState, by: TerminalName, lease: number): SellingModelState {
  const isOthers = terminalNames.some(
    name =>
      name !== by && state.tills[name].basket?.lease === lease && !state.tills[name].basket?.outcomeUnknown,
  )
  return {
    ...withTill(endLease(state, lease), by, {
      dropped: state.tills[by].dropped.filter(other => other !== lease),
    }),
    promiseBroken: state.promiseBroken || isOthers,
  }
}
