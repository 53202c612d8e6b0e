import { setTimeout as pause } from 'node:timers/promises'
import { backgroundJob } from '../../cluster/background-job'
import type { MailFolder, StoredMail } from '../../data/keyspace'
import { settingOf } from '../../data/replica'
import { trustedNowMs } from '../../terminal/trusted-date'
import { doubtRestored } from './after-restore'
import { type Courier, deliver } from './deliver'
import type { Server } from './failures'
import { type MailSetup, readSetup } from './mailing'
import { afterItsTime } from './order-address'
import { codeRoomAtMs, roomAtMs } from './outlook'
import type { Password } from './password'
import { isAwaited, isShortLived, lapsesMs, type MailQueue } from './queue'
import { openSmtp } from './smtp'
import { blamed, canSignIn, restMs, stopsAt } from './stops'
import { ended, keptMs, onShelf, readMail, replaceMail, type VersionedMail } from './store'

/** How long a message is reserved for the till that queued it, because only that till can attach the original receipt. */
const firstTurnMs = 20_000
/** How long a till waits for an in-flight message when shutting down. */
const farewellMs = 3_000
const longestSleepMs = 6 * 3_600_000

type MailSenderOptions = Omit<Courier, 'signal' | 'smtp'> & { queue: MailQueue; password: Password }

/** Processes due messages one at a time. Wakes when a message or a setting changes, and when the next message is due. */
export function keepSending(options: MailSenderOptions, onSent: () => void) {
  const { connection, replica, clock, terminalId, writers, queue, password } = options
  const stopped = new AbortController()
  const courier = { ...options, smtp: openSmtp(), signal: stopped.signal }
  let isClosing = false
  let onItsWay: Promise<unknown> | undefined

  /** Irreversible steps wait for the trusted time, so that a wrong clock cannot drop messages early. */
  const aheadMs = () => clock.now() - (trustedNowMs(options) ?? Number.NEGATIVE_INFINITY)

  /** Calls `act` for each message that has been due for `afterMs`. @returns when to check the `shelf` folder again */
  async function each(
    shelf: MailFolder,
    afterMs: number,
    act: (found: VersionedMail) => Promise<void>,
  ): Promise<number> {
    for await (const { key, dueMs } of onShelf(connection, shelf)) {
      if (dueMs + afterMs > clock.now()) return dueMs + afterMs
      if (isClosing) break
      const found = await readMail(connection, key)
      if (found && Date.parse(found.value.dueAt ?? '') === dueMs) await act(found)
    }
    return Number.POSITIVE_INFINITY
  }

  const becomes = (next: (message: StoredMail) => StoredMail | undefined) => async (found: VersionedMail) =>
    void (await replaceMail(connection, found, next(found.value)))
  const drop = becomes(message => ended(message, 'dropped', clock.now(), { cause: 'outdated' }))
  const forget = async (found: VersionedMail) =>
    void (await replaceMail(connection, found, await afterItsTime(options, found.value)))
  const doubt = becomes(message => ended(message, 'uncertain', clock.now(), { cause: 'cut-off' }))

  /**
   * The earliest time at which this till is allowed to try sending. @param roomMs when the daily limit next allows a
   * notification
   */
  function turnAtMs(found: VersionedMail, setup: MailSetup, roomMs: number, codeRoomMs: number): number {
    const { kind, tries, queuedAt, dueAt = queuedAt, terminalId: first = terminalId } = found.value
    // Leave message kinds from a later release to the tills running that release.
    if (!writers.some(writer => writer.kind === kind)) return Number.POSITIVE_INFINITY
    // If someone is waiting for a message, it gets one attempt even during a pause. The exception is a wrong password,
    // because another attempt could lock the account.
    const stops = stopsAt(setup.mailing, terminalId).filter(
      ({ cause, at }) => !(isAwaited(found) && tries === 0 && queuedAt > at) || blamed[cause] === 'password',
    )
    const isLeftToFirst =
      tries === 0 && first !== terminalId && replica.state.presences.has(first) && canSignIn(setup, first)
    return Math.max(
      Date.parse(dueAt),
      isAwaited(found) ? 0 : roomMs,
      isShortLived(found) ? codeRoomMs : 0,
      isLeftToFirst ? Date.parse(queuedAt) + firstTurnMs : 0,
      ...stops.map(({ tryAt }) => Date.parse(tryAt)),
    )
  }

  /** Sends or drops the next due message. @returns when to check again, or undefined to check immediately */
  async function sendNext(): Promise<number | undefined> {
    if (!(await password.unlock(settingOf(replica.state, 'mail'))))
      return each('waiting', keptMs + aheadMs(), drop)
    // Read the queue first. If another till has just requeued a message, its pause will then be seen too.
    const { waiting, takenMs } = await queue.read()
    if (waiting.length === 0) return Number.POSITIVE_INFINITY
    const setup = await readSetup(connection)
    const server = await password.unlock(setup.server)
    if (!server) return Number.POSITIVE_INFINITY
    const [roomMs, marginMs] = [roomAtMs(takenMs, server.perDay), aheadMs()]
    const codeRoomMs = codeRoomAtMs(takenMs, server.perDay)
    let nextMs = Number.POSITIVE_INFINITY
    for (const found of waiting) {
      const [turnMs, lastMs] = [turnAtMs(found, setup, roomMs, codeRoomMs), lapsesMs(found) + marginMs]
      nextMs = Math.min(nextMs, turnMs, lastMs + 1)
      if (nextMs > clock.now()) continue
      if (lastMs < clock.now()) await drop(found)
      else if (turnMs <= clock.now()) await send(setup, server, found)
      queue.outdate(found)
      return undefined
    }
    return nextMs
  }

  async function send(setup: MailSetup, server: Server, found: VersionedMail): Promise<void> {
    // The cluster may have been restored since this round began. `deliver` skips a message that has changed.
    await doubtRestored(options)
    if (isClosing) return
    const delivery = deliver(courier, setup, server, found).finally(() => {
      onItsWay = undefined
    })
    onItsWay = delivery.catch(() => {})
    const end = await delivery
    if (end?.state === 'sent' || end?.state === 'uncertain') onSent()
  }

  async function sendAll(): Promise<number> {
    let nextMs: number | undefined
    while (nextMs === undefined && !isClosing) nextMs = await sendNext()
    return nextMs ?? Number.POSITIVE_INFINITY
  }

  async function round(): Promise<number> {
    await doubtRestored(options)
    return Math.min(
      await each('sending', 0, doubt),
      await sendAll(),
      await each('trouble', aheadMs(), forget),
      await each('done', aheadMs(), forget),
    )
  }

  const stopListening = replica.onChange(({ anew, mail, kinds }) => {
    if (anew || kinds.has('config') || mail.size > 0) sending.soon()
  })
  const sending = backgroundJob(options, {
    name: 'outbox',
    does: 'process the outbox',
    everyMs: restMs,
    atOnce: true,
    work: async () => Math.min(Math.max((await round()) - clock.now(), 0), longestSleepMs),
    async onClose() {
      isClosing = true
      stopListening()
      if (onItsWay) await Promise.race([onItsWay, pause(farewellMs, undefined, { ref: false })])
      stopped.abort()
      await onItsWay
      courier.smtp.close()
      queue.close()
    },
  })
  return sending
}
