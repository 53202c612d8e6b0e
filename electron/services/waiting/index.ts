import { keyspace } from '../../data/keyspace'
import { keptOf } from '../../data/replica'
import { capability, type Terminal } from '../../terminal/capability'
import type { Routes } from '../../terminal/routes'
import type { MailService } from '../mail'
import type { DoneStep, OnHostedDone } from '../selling'
import { onceSwitchedOn } from '../settings'
import { noteBought } from './bought'
import { offerWriter } from './letter'
import { keepOffering } from './offers'
import type { WaitingListDependencies } from './parts'
import { createWaiting, type WaitingListService } from './service'
import { following, readFigures, readList } from './views'

export type { WaitingListService } from './service'

export const waitingCapability = capability({
  alsoIn: ['training'],
  start(terminal: Terminal & Pick<WaitingListDependencies, 'selling' | 'customers' | 'settings'>) {
    const waiting = createWaiting(terminal)
    terminal.selling.onDone(done => endBypassAfter(terminal, waiting, done))
    terminal.selling.onDone(noteBuyers(terminal))
    return { waiting, offering: keepOffering(terminal) }
  },
  backgroundJobs: ({ offering }) => [offering],
  routes: (terminal): Routes<'waiting'> => ({
    waiting: {
      ...terminal.waiting,
      // A till on 0.10.0 would ignore the waiting list when selling.
      enter: onceSwitchedOn(terminal.settings, terminal.waiting.enter),
      figures: (_, signal) => following(terminal, () => readFigures(terminal), signal),
      list: ({ eventId }, signal) => following(terminal, () => readList(terminal, eventId), signal),
    },
  }),
})

/** Training mode has waiting lists, but no email, web shop or kiosk. */
export const waitingFromOutsideCapability = capability({
  start(terminal: Terminal & WaitingListDependencies & { mail: MailService; onHostedDone: OnHostedDone }) {
    terminal.mail.addWriter(offerWriter(terminal))
    terminal.onHostedDone(noteBuyers(terminal))
    return {}
  },
})

const noteBuyers = (parts: WaitingListDependencies) => (done: DoneStep) =>
  void noteBought(parts, done).catch((err: unknown) =>
    parts.log.info({ 'event.action': 'wish-not-met', err }, 'a buyer remains on a waiting list'),
  )

/** Supervisor approval covers one sale only. */
function endBypassAfter(
  { replica, terminalId, log }: WaitingListDependencies,
  waiting: WaitingListService,
  { order, operationId }: DoneStep,
) {
  if (operationId !== undefined) return
  for (const { eventId, terminalId: allowed } of keptOf(replica.state, keyspace.bypass).values())
    if (allowed === terminalId && order.lines.some(line => line.eventId === eventId))
      waiting
        .endBypass({ username: order.seller }, { eventId })
        .catch((err: unknown) =>
          log.info(
            { 'event.action': 'bypass-not-ended', err },
            'could not end a waiting list override; it will expire automatically',
          ),
        )
}
