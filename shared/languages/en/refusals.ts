import type { ClusterTask } from '../../contract/cluster'
import type { BasketEnd, PlacesLeft, RefusalCode, RefusalData, TakenPlace } from '../../errors/refusals'
import { commonText, stateWords } from './common'
import { count, counted, formatMoney, isOne, listOf } from './format'

/** What happened, and what the person in front of the screen can do now. */
export interface Sentence {
  what: string
  next: string
}

type Sentences = { [C in RefusalCode]: (data: RefusalData<C>) => Sentence }

const reasonNotOnSale = {
  cancelled: 'is cancelled',
  closed: 'is closed for sales',
  'not-yet': 'is not on sale yet',
  ended: 'is no longer on sale',
}

const notMoved = ({ count: n, names }: RefusalData<'NOT_MOVED'>) => {
  const whose = names.length > 5 ? `${names.slice(0, 5).join(', ')}…` : listOf(names)
  const places = `${counted(n, 'place')} that would change ${isOne(n) ? 'is' : 'are'}`
  return {
    held: { what: `${places} being sold at ${whose}.`, next: 'Wait until that sale has ended.' },
    'missing-sale': {
      what: `${places} kept for a missing sale.`,
      next: 'An admin must first decide about it under Cluster → Backups.',
    },
    standing: {
      what: `${counted(n, 'place')} in ${whose} ${isOne(n) ? 'is' : 'are'} taken, more than the new plan has there.`,
      next: 'Exchange or refund those tickets first, or give the area more places.',
    },
    'no-seats': {
      what: `No seats are left for ${counted(n, 'guest')}: ${whose}.`,
      next: 'Unblock seats, or exchange or refund those tickets first.',
    },
    changed: {
      what: 'A sale or another manager has changed this performance meanwhile.',
      next: 'Nothing was moved. Check it again.',
    },
    'too-many': {
      what: 'Too many places would change at once.',
      next: 'Nothing was moved. Publish a part of the change, move the performance, and repeat.',
    },
    moving: { what: 'The guests of the last move are still being seated.', next: 'Wait a few seconds.' },
    cancelled: { what: 'This performance is cancelled.', next: 'It stays on its plan.' },
    retired: { what: 'This version is no longer published.', next: 'Choose the published version.' },
  }
}

const whyUnusable = {
  unknown: 'does not exist',
  'used-up': 'has already been used up',
  'not-yet': 'is not valid yet',
  ended: 'is no longer valid',
  'other-event': 'is only for other events',
}

const unusableInvitation: Record<RefusalData<'INVITATION_UNUSABLE'>['reason'], Sentence> = {
  mistyped: {
    what: 'This code is not complete or not correct.',
    next: 'Compare it with the other till, group by group.',
  },
  own: { what: 'This code was created on this till.', next: 'Enter it on the other computer.' },
  silent: {
    what: 'The computer that created this code does not answer.',
    next: 'Check that the application is open there, that both computers are on the same network, and that no firewall blocks the connection.',
  },
  over: {
    what: 'This code has already been used or has expired.',
    next: 'Create a new one on the other till, under Cluster → Tills.',
  },
  revoked: {
    what: 'This till’s access was revoked.',
    next: 'Ask an admin to create a new code on the other till, under Cluster → Tills.',
  },
  stranger: {
    what: 'A different computer answered than the one that created this code. No information was sent to it.',
    next: 'Create a new code on the other till. If this happens again, somebody may be intercepting this network.',
  },
}

const notBroughtBack: Record<
  RefusalData<'NOT_BROUGHT_BACK'>['why'],
  (places: readonly string[]) => Sentence
> = {
  taken: places => ({
    what: `Somebody else now has ${places.join(', ')}.`,
    next: 'Sell the customer other places, but do not charge again.',
  }),
  event: () => ({
    what: 'Its event was cancelled, or its places or prices are no longer on offer.',
    next: 'Give the money back, or sell the customer something else instead.',
  }),
  code: () => ({
    what: 'This sale used a voucher or a gift card.',
    next: 'Sell the same places again with that code, but do not charge again.',
  }),
  card: () => ({
    what: 'The card payment was never confirmed.',
    next: 'Check on the card terminal whether the card was charged. If it was, sell the same places again.',
  }),
  group: () => ({
    what: 'This sale has more than a hundred places.',
    next: 'Sell the same places again, but do not charge again.',
  }),
  till: () => ({
    what: 'The till that made this sale has not been started since the cluster lost it.',
    next: 'Start that till, then try again.',
  }),
}

const basketEndText: Record<BasketEnd, string> = {
  'put-aside': 'put this basket aside',
  recalled: 'recalled this basket',
  'handed-over': 'handed over this basket: it is now',
  'taken-over': 'took over this basket',
  moved: 'renewed this basket',
  freed: 'released this basket’s places',
}

const howToGoOn: Record<BasketEnd, string> = {
  'put-aside': 'Recall it to continue.',
  recalled: 'It can be sold there.',
  'handed-over': 'It can be sold there.',
  'taken-over': 'Ask there, or start another sale.',
  moved: 'Continue with the basket that replaced it.',
  freed: 'Hold the places again if they are still free.',
}

export const refusalText: Sentences = {
  NOT_SIGNED_IN: () => ({ what: 'You are no longer signed in.', next: 'Sign in and try again.' }),
  SIGN_IN_FAILED: () => ({
    what: 'The username or password is wrong.',
    next: 'Check the spelling and whether Caps Lock is on.',
  }),
  SIGN_IN_PAUSED: ({ retryAfterMs }) => ({
    what: 'Too many wrong passwords for this user.',
    next: `Try again in ${seconds(retryAfterMs)}.`,
  }),
  ACCOUNT_DISABLED: () => ({ what: 'This account is disabled.', next: 'Ask an admin to enable it.' }),
  PASSWORD_WRONG: () => ({
    what: 'This is not your present password.',
    next: 'Check whether Caps Lock is on, and type it again.',
  }),
  OWN_ACCOUNT: () => ({
    what: 'This is your own account.',
    next: 'Another admin can change its role or disable it, so that one admin always remains.',
  }),
  FORBIDDEN: ({ needs }) => ({
    what: 'You are not allowed to do this.',
    next: `Ask somebody with the role ${commonText.roles[needs]}.`,
  }),
  ALREADY_SET_UP: () => ({
    what: 'This house has already been set up, perhaps at another till.',
    next: 'Sign in as one of its users.',
  }),
  EMAIL_TAKEN: ({ email, usedBy }) => ({
    what: `${usedBy ? usedBy.name : 'Another customer'} already has the e-mail address “${email}”.`,
    next: 'Choose that customer, or leave out the address.',
  }),
  USERNAME_TAKEN: ({ username }) => ({
    what: `The username “${username}” is already taken.`,
    next: 'Choose another username.',
  }),
  APPROVAL_NEEDED: () => ({
    what: 'A supervisor must approve this.',
    next: 'Ask one to type their PIN here.',
  }),
  PIN_WRONG: ({ left }) => ({
    what: 'The PIN is wrong.',
    next: isOne(left)
      ? 'One more try before it is locked.'
      : `${count(left)} more tries before it is locked.`,
  }),
  PIN_LOCKED: ({ name }) => ({
    what: `${name}’s PIN is locked after too many wrong tries.`,
    next: 'Ask another supervisor. A new PIN unlocks it.',
  }),
  PIN_NOT_SET: ({ name }) => ({
    what: `${name} has no PIN yet.`,
    next: 'Ask another supervisor, or ask them to sign in and set one.',
  }),

  BAD_REQUEST: ({ issues }) => ({
    what: ['Some of this is not valid.', ...issues.slice(0, 3).map(issueText)].join(' '),
    next: 'Correct it and try again.',
  }),
  NOT_FOUND: ({ what, id }) => ({
    what: `There is no ${what} “${id}”.`,
    next: 'It may have just been removed. Choose another one.',
  }),
  EDITED_MEANWHILE: ({ what }) => ({
    what: `Somebody else changed “${what}” at the same time.`,
    next: 'Check it as it is now, then try again.',
  }),

  SEAT_TAKEN: ({ taken }) => ({
    what: takenText(taken),
    next: 'No places were held for you. Choose other places.',
  }),
  SOLD_OUT: ({ areaName, left, where = [], wheelchairPlaces }) => ({
    what: `${areaName} ${remainderText(left, wheelchairPlaces)}.${where.length > 1 ? ` ${leftText(where)}` : ''}`,
    next: left === 0 ? 'Offer another ticket or another event.' : 'Choose fewer.',
  }),
  NOT_ON_SALE: ({ name, reason }) => ({
    what: `${name} ${reasonNotOnSale[reason]}.`,
    next: 'Nothing was sold. Offer another ticket or another event.',
  }),
  PRICE_CHANGED: ({ expectedMinor, actualMinor, currency }) => ({
    what: `The price has changed: it is now ${formatMoney(actualMinor, currency)}, not ${formatMoney(expectedMinor, currency)}.`,
    next: 'Nothing was sold. Tell the customer, then sell again.',
  }),
  HOLD_EXPIRED: ({ why, stillFree, gone }) => ({
    what:
      why === 'gone'
        ? 'This basket is no longer at this till: it was released, or somebody else took it over.'
        : 'The time to pay ran out, and the places went back on sale.',
    next:
      gone.length === 0
        ? 'All of them are still free: hold them again.'
        : stillFree.length === 0
          ? `${takenText(gone)} Choose other places.`
          : `${count(stillFree.length)} of them can be held again. ${takenText(gone)}`,
  }),
  BASKET_CHANGED: () => ({
    what: 'This basket was changed in another window at the same time.',
    next: 'Check what it holds now, then try again.',
  }),
  BASKET_TAKEN: ({ how, byName, terminalId }) => ({
    what: `${byName} ${basketEndText[how]} at ${terminalId}.`,
    next: howToGoOn[how],
  }),
  HELD_LONG_ENOUGH: ({ limit }) => ({
    what: `This basket’s time has already been extended ${isOne(limit) ? 'once' : `${count(limit)} times`}, which is the limit.`,
    next: 'Sell it now, or release its places.',
  }),
  TERMINAL_GONE: ({ terminalId }) => ({
    what: `${terminalId} is not running.`,
    next: 'The basket stays where it is. Choose another till.',
  }),
  GROUP_NOT_HELD: ({ asked, held, left, taken }) => ({
    what: [
      `These ${count(asked)} places cannot all be held.`,
      ...(taken.length > 0 ? [takenText(taken)] : []),
      leftText(left),
    ].join(' '),
    next:
      held === 0
        ? 'No places were held for you. Choose fewer, or other places.'
        : `${count(held)} of them are in the basket. Add others, or release them.`,
  }),
  PAYMENT_WRONG: ({ dueMinor, paidMinor, currency }) => ({
    what: `${formatMoney(dueMinor, currency)} is due, but ${formatMoney(paidMinor, currency)} was paid.`,
    next: 'Nothing was sold. Correct the amount and take the payment again.',
  }),
  LIMIT_EXCEEDED: ({ name, limit }) => ({
    what: `The limit for ${name} is ${count(limit)}.`,
    next: 'Choose fewer, or do the rest separately.',
  }),
  ONE_CURRENCY: () => ({
    what: 'A basket can only have one currency.',
    next: 'Sell this basket first, then start a new one.',
  }),
  ORDER_ABANDONED: () => ({
    what: 'The answer to this sale was lost, and it did not go through.',
    next: 'Give the money back, or start the sale again.',
  }),

  ORDER_IS: ({ number, status }) => ({
    what: `Order ${number} is ${stateWords[status].toLowerCase()}.`,
    next: 'Nothing was changed. Check the order as it is now.',
  }),
  INVOICED: ({ number, invoice }) => ({
    what: `Order ${number} is on invoice ${invoice}: its places are kept until that is paid.`,
    next: 'Nothing was changed. A manager can cancel the invoice.',
  }),
  NOT_ITS_TICKETS: ({ number, places }) => ({
    what: isOne(places.length)
      ? `One of these tickets does not belong to order ${number}, or was already given back.`
      : `${count(places.length)} of these tickets do not belong to order ${number}, or were already given back.`,
    next: 'Nothing was changed. Check the order as it is now, then choose from its tickets.',
  }),
  REFUND_TOO_HIGH: ({ askedMinor, atMostMinor, currency }) => ({
    what: `At most ${formatMoney(atMostMinor, currency)} can be given back, not ${formatMoney(askedMinor, currency)}.`,
    next: 'Nothing was given back. Correct the amount.',
  }),
  TOO_LATE: ({ limitMs }) => ({
    what: `This can only be done within ${timeLimit(limitMs)} of the sale.`,
    next: 'A manager can refund the order instead.',
  }),
  IN_THE_PAST: () => ({
    what: 'This time has passed.',
    next: 'Choose a later time.',
  }),
  GIFT_TOO_LOW: ({ balanceMinor }) => ({
    what:
      balanceMinor === 0
        ? 'Nothing is left on this gift card.'
        : 'There is not enough money on this gift card.',
    next: 'No money was taken. Check its balance, and pay the rest another way.',
  }),
  VOUCHER_UNUSABLE: ({ code, reason }) => ({
    what: `The voucher “${code}” ${whyUnusable[reason]}.`,
    next: 'Nothing was sold. Remove the voucher, or use another one.',
  }),
  GIFT_SPENT: ({ code }) => ({
    what: `The gift card “${code}” has been used, so it cannot come back.`,
    next: 'Nothing was given back. Refund the rest of the order without it.',
  }),
  GIFT_IS_SOLD: ({ code }) => ({
    what: `The gift card “${code}” was sold at a till.`,
    next: 'Refund it in its order, so that the money goes back too.',
  }),
  ARTICLE_CHANGED: ({ name }) => ({
    what: name ? `The price of “${name}” has changed.` : 'An article in the basket is no longer sold.',
    next: 'Nothing was sold. Take it out of the basket, then choose from today’s list.',
  }),
  DEPOSIT_TOO_HIGH: ({ restMinor, currency }) => ({
    what: `Only ${formatMoney(restMinor, currency)} is still to pay.`,
    next: 'Take a smaller deposit, or take the whole payment and hand over.',
  }),
  CODE_TAKEN: ({ code }) => ({
    what: `Another card already has the code “${code}”.`,
    next: 'Choose another code, or check the balance of the existing card.',
  }),
  ORDER_EXISTS: ({ number }) => ({
    what: `This sale has already been made, with other tickets: order ${number}.`,
    next: 'Nothing was sold twice. Start a new sale for the other tickets.',
  }),

  NOT_BLOCKED: ({ places, done = [], left = [] }) => ({
    what: isOne(places.length)
      ? 'One of these places is not blocked.'
      : `${count(places.length)} of these places are not blocked.`,
    next:
      done.length === 0
        ? 'Nothing was changed. Check who has them now, then choose again.'
        : `${count(done.length)} others were unblocked; ${count(left.length)} were not processed and are still blocked. Check what is still blocked, then choose again.`,
  }),
  CAPACITY_CLAIMED: ({ areaName, claimed }) => ({
    what: `${count(claimed)} places in ${areaName} are sold, reserved, held or blocked.`,
    next: `${areaName} cannot be made smaller than that. Enter a higher number.`,
  }),
  STILL_CLAIMED: ({ name, claimed }) => ({
    what: isOne(claimed)
      ? `One place in ${name} is sold, reserved, held or blocked.`
      : `${count(claimed)} places in ${name} are sold, reserved, held or blocked.`,
    next: 'Nothing was changed. Close the sale instead.',
  }),
  STILL_SOLD_BY: ({ name, ticketNames }) => ({
    what: `${ticketNames.join(', ')} ${isOne(ticketNames.length) ? 'sells' : 'sell'} places in ${name}.`,
    next: 'Nothing was changed. Remove the ticket type first.',
  }),
  PRICE_NOT_MET: ({ name, rule, needs, has }) => ({
    what:
      rule === 'party'
        ? `${name} is one price for ${needs} people, and the basket has ${has}.`
        : `${name} begins at ${needs} tickets, and the basket has ${has}.`,
    next: 'Nothing was sold. Add tickets, or choose another price.',
  }),

  HALL_TAKEN: ({ name }) => ({
    what: name ? `${name} is editing this hall.` : 'Another window has taken over this hall.',
    next: 'Nothing was saved. Choose “Take over” on its plan to continue.',
  }),
  HALL_IN_USE: ({ name, performances }) => ({
    what: `${performances} ${isOne(performances) ? 'performance uses' : 'performances use'} ${name}.`,
    next: 'Nothing was changed. Retire its published versions instead.',
  }),
  PLAN_UNFIT: () => ({
    what: 'This plan cannot be published as it is.',
    next: 'The line under the plan says what is wrong.',
  }),
  NOT_MOVED: obstacle => notMoved(obstacle)[obstacle.kind],

  RESCUE_FAILED: ({ detail }) => ({
    what: 'This did not work. Nothing was changed.',
    next: detail,
  }),
  NOT_OWN_CLUSTER: ({ runBy }) => ({
    what: 'This till does not run the cluster.',
    next:
      runBy === 'inviting-till'
        ? 'Nothing was changed. Do this on the till that invited this one.'
        : 'Nothing was changed. Do this at the till that runs it, or on the computers of its nodes.',
  }),
  NOT_BROUGHT_BACK: ({ why, places }) => notBroughtBack[why](places),
  STARTING: () => ({
    what: 'This till is still starting.',
    next: 'Wait a moment, then try again.',
  }),
  QUERY_FAILED: ({ detail }) => ({
    what: 'This query did not work.',
    next: detail,
  }),
  REPORTS_NOT_READY: () => ({
    what: 'The reports are not ready yet.',
    next: 'You can keep selling. Check again in a moment.',
  }),
  NO_QUORUM: () => ({
    what: 'Selling is stopped: too few nodes answer.',
    next: 'Nothing was changed. Selling resumes by itself; then try again.',
  }),
  OUTCOME_UNKNOWN: () => ({
    what: 'The answer was lost: it may or may not have gone through.',
    next: 'Check what the screen shows before you try again.',
  }),
  DISK_FAILED: () => ({
    what: 'This till cannot save to its own disk, so it cannot sell.',
    next: 'Nothing was sold. Sell at another till and call an admin: the disk may be full.',
  }),
  NO_SHIFT: ({ why }) => ({
    what: why === 'none' ? 'No drawer is in this till.' : 'This drawer’s business day is over.',
    next: 'Open a shift to take or give cash.',
  }),
  SHIFT_IS: ({ drawer, state, terminalId }) => ({
    what: `${drawer === 0 ? 'The safe' : `Drawer ${drawer}`} ${
      {
        open: terminalId ? `is in till ${terminalId}` : 'is not counted',
        paused: 'has a paused shift',
        counting: 'is being counted',
        closed: 'was closed meanwhile',
        over: 'has an earlier day’s shift',
      }[state]
    }.`,
    next: 'Look at it under Drawer.',
  }),
  WITNESS_NEEDED: () => ({ what: 'This needs a witness.', next: 'Ask another supervisor for their PIN.' }),
  NO_PRINTER: () => ({
    what: 'This till has no printer.',
    next: 'Open the tickets as PDF, or ask a manager to set up a printer.',
  }),
  TICKET_KEY_REVOKED: () => ({
    what: 'This till’s ticket key was revoked.',
    next: 'Print at another till. An admin can create a new key here, under Manage → Settings.',
  }),
  ALREADY_PRINTED: ({ number }) => ({
    what: `The tickets of ${number} have already been printed.`,
    next: 'Print them again as a reprint: the door then accepts only the new tickets.',
  }),
  STORAGE_FULL: () => ({
    what: 'The cluster is full and cannot save any changes.',
    next: 'Nothing was changed. Call an admin.',
  }),
  CLUSTER_REFUSED: ({ why }) => ({
    what:
      why === 'not-allowed'
        ? 'This till’s account is not allowed to do this in the cluster.'
        : 'The cluster did not accept this.',
    next: 'Nothing was changed. If it works at another till, sell there, and call an admin: this till’s log has the details.',
  }),
  CLUSTER_BUSY: ({ other }) =>
    other
      ? {
          what: `${other.username} is working on the cluster at till ${other.terminalId}: ${clusterTaskText(other.task)}.`,
          next: 'Nothing was changed. Wait until they have finished.',
        }
      : {
          what: 'The cluster is busy with another task.',
          next: 'Wait until it is finished: Cluster → Health shows its progress.',
        },
  NODE_SILENT: ({ node }) => ({
    what: `Selling could stop: ${node} does not answer, and the others would each be away for a while.`,
    next: `Nothing was done. Start ${node} again first, or remove it.`,
  }),
  NODE_EXISTS: ({ node, peerUrl }) => ({
    what: `${node} already belongs to the cluster, at ${peerUrl}.`,
    next: `Nothing was changed. Check the address of the new computer; if it replaces ${node}, remove that one first.`,
  }),
  ADDRESS_UNUSABLE: ({ address }) => ({
    what: `This computer cannot accept connections at ${address}: it does not have that address now, or another program is using the port.`,
    next: 'Check its network connection, or choose another address.',
  }),
  INVITATION_UNUSABLE: ({ reason }) => unusableInvitation[reason],
  QUORUM_AT_RISK: ({ answering, needed }) => ({
    what: `This would stop selling: only ${isOne(answering) ? 'one node answers' : `${answering} nodes answer`}, and ${needed} are needed.`,
    next: 'Nothing was changed. First bring back the nodes that do not answer, or add new ones.',
  }),
  UPDATE_NEEDED: ({ key }) => ({
    what: `“${key}” was saved by a newer version of this application.`,
    next: 'Update this till, or use one that is up to date.',
  }),
  HOUSE_NOT_RAISED: () => ({
    what: 'Tills of an older version could not read this, so it was not saved.',
    next: 'Update all tills. An admin then raises the house’s level under Cluster → Tills.',
  }),
  OLDER_TILLS: ({ terminalIds }) => ({
    what: `An older version is still running at ${terminalIds.join(', ')}.`,
    next: 'Update or close it there, then try again.',
  }),
  UNREADABLE: ({ key }) => ({
    what: `The value of “${key}” in the cluster cannot be read.`,
    next: 'Nothing was changed. Call an admin: the Admin page shows what is wrong with it.',
  }),
}

function remainderText(left: number, wheelchairPlaces = false): string {
  if (wheelchairPlaces)
    return left === 0 ? 'has no wheelchair place left' : `has only ${count(left)} wheelchair places left`
  return left === 0 ? 'is sold out' : `has only ${count(left)} left`
}

function takenText(taken: readonly TakenPlace[]): string {
  const [first, ...others] = taken
  if (!first) return 'These places are no longer free.'
  const more = others.length === 0 ? '' : `, and ${count(others.length)} more`
  return `${first.placeLabel} is ${stateText(first)}${more}.`
}

function leftText(left: readonly PlacesLeft[]): string {
  const open = left.filter(area => area.left > 0)
  if (open.length === 0) return 'Nothing is left.'
  return `Left: ${open.map(area => `${count(area.left)} in ${area.areaName}`).join(', ')}.`
}

function stateText({ state, terminalId, sellerName, reason }: TakenPlace): string {
  if (state === 'block') return reason ? `blocked by the house: ${reason}` : 'blocked by the house'
  const what = { hold: 'held', reservation: 'reserved', sale: 'sold' }[state]
  if (!terminalId) return what
  return sellerName ? `${what} by ${terminalId} (${sellerName})` : `${what} by ${terminalId}`
}

function issueText({ path, message }: { path: string; message: string }): string {
  return path ? `${path}: ${message}.` : `${message}.`
}

function timeLimit(ms: number): string {
  const minutes = Math.round(ms / 60_000)
  return minutes < 60 ? `${count(Math.max(1, minutes))} minutes` : `${count(Math.round(minutes / 60))} hours`
}

function seconds(ms: number): string {
  const whole = Math.max(1, Math.ceil(ms / 1_000))
  return isOne(whole) ? 'one second' : `${count(whole)} seconds`
}

const taskWords: Partial<Record<string, string>> = {
  'make-room': 'making room',
  compact: 'compacting it',
  defragment: 'defragmenting it',
  disarm: 'clearing its alarms',
  'move-leader': 'moving its leader',
  drill: 'a drill',
  stop: 'stopping a node',
  start: 'starting a node',
  replace: 'replacing a node',
  resize: 'changing the number of nodes',
  'add-member': 'adding a node',
  'remove-member': 'removing a node',
  restore: 'restoring a backup',
} satisfies Record<ClusterTask['task'] | 'restore', string>

/** The name of another admin's cluster task. A newer till may run tasks that this one does not know. */
const clusterTaskText = (task: string): string => taskWords[task] ?? 'another task'
