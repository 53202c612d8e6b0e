import { mkdir, mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { z } from 'zod'
import { newId } from '#shared/base/ids'
import type { MailServer } from '#shared/mail/mail'
import type { SecretStore } from '../../cluster/data-folder'
import type { Connection } from '../../cluster/etcd/model'
import { put } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { createReplica } from '../../data/replica'
import { type Clock, instantOf } from '../../platform/clock'
import { type EmailContent, mailKind, type NewMail } from '../../services/mail/outbox'
import { createMail } from '../../services/mail/service'
import { createAuditLog } from '../../terminal/audit-log'
import { raiseFormatVersion } from '../../terminal/raise-format-version'
import { caughtUp } from './caught-up'
import { quietLog } from './log'
import { account } from './mail-server'
import { workerCluster } from './worker-cluster'

const note = mailKind('note', z.string())
export const admin = { username: 'ines' }

/** A clock that is frozen until the test advances it. */
function standingClock(): Clock & { pass(ms: number): void } {
  let nowMs = Date.now()
  const timers = new Set<{ atMs: number; callback(): void }>()
  return {
    now: () => nowMs,
    monotonic: () => nowMs,
    after(ms, callback) {
      const timer = { atMs: nowMs + ms, callback }
      timers.add(timer)
      if (ms === 0) setImmediate(() => timers.delete(timer) && callback())
      return () => void timers.delete(timer)
    },
    pass(ms) {
      nowMs += ms
      for (const timer of [...timers]) if (timer.atMs <= nowMs && timers.delete(timer)) timer.callback()
    },
  }
}

interface MailTillOptions {
  /** Set this when restarting a till. */
  terminalId?: string
  secrets?: SecretStore
  letter?: Partial<EmailContent>
  silenceMs?: number
  /** Wraps the connection that the mail service uses. */
  through?(connection: Connection): Connection
  attachments?: EmailContent['attachments']
}

type NoteOptions = Pick<NewMail<string>, 'notAfter' | 'neededBy' | 'terminalId'> & {
  address?: string
  subject?: string
}

/**
 * A venue whose tills share one clock and only send email. Each message is a note to a different customer. The venue is
 * from an earlier release, so its tills share the password until its data format is upgraded.
 */
export async function openMailVenue() {
  const cluster = await workerCluster()
  const namespace = cluster.freshNamespace()
  const keys = cluster.connection(namespace)
  const clock = standingClock()
  const stops: (() => Promise<void>)[] = []
  const folder = await mkdtemp(join(tmpdir(), 'box-office-mail-house-'))
  const first = { terminalId: 'T01', name: 'First', enrolledAt: instantOf(clock), folder }
  await keys.txn({
    compare: [],
    success: [put(keyspace.terminal.key('T01'), keyspace.terminal.encode(first))],
  })

  async function startTill({
    silenceMs,
    through = connection => connection,
    attachments,
    secrets,
    letter,
    ...more
  }: MailTillOptions = {}) {
    const { terminalId = `T0${stops.length + 1}` } = more
    const ownDir = join(folder, terminalId)
    await mkdir(ownDir, { recursive: true })
    const connection = cluster.connection(namespace, { seed: terminalId })
    const replica = createReplica({ connection, log: quietLog, now: clock.now })
    await replica.ready
    const noOrders = () => Promise.reject(new Error('This house has no orders'))
    const ending = new AbortController()
    const auditLog = createAuditLog({ connection, terminalId, clock })
    const mail = createMail({
      connection: through(connection),
      replica,
      terminalId,
      clock,
      log: quietLog,
      silenceMs,
      auditLog,
      ownDir,
      secrets,
      pdf: noOrders,
      codedTickets: () => [],
      signal: ending.signal,
    })
    mail.addWriter(
      note.writer(async subject => ({
        subject,
        body: [subject],
        ...letter,
        ...(attachments && { attachments }),
      })),
    )
    for (const backgroundJob of mail.backgroundJobs) backgroundJob.begin()
    const close = async () => {
      ending.abort()
      await Promise.all(mail.backgroundJobs.map(backgroundJob => backgroundJob.close()))
    }
    /** Permanently disconnects the till from the cluster. */
    const die = () => {
      replica.close()
      connection.close()
    }
    stops.push(() => close().then(die))
    return {
      mail,
      close,
      die,
      ownDir,
      raise: () => raiseFormatVersion({ connection, auditLog }, admin),
      caughtUp: () => caughtUp(connection, replica),
      async use(server: MailServer, password = account.password) {
        await mail.setServer(admin, { operationId: newId(), server, password })
        await caughtUp(connection, replica)
      },
    }
  }

  /** Queues a note for a customer whose address begins with `start`. */
  async function queue(start = 'guest', { address: given, subject = 'Hello', ...more }: NoteOptions = {}) {
    const username = newId()
    const address = given ?? `${start}.${username}@example.test`
    const person = {
      username,
      name: 'Nora Keane',
      email: address,
      role: 'customer',
      state: 'active',
    } as const
    const name = { about: username, mailId: 'note' }
    const op = note.queue({
      mailId: name.mailId,
      to: { username },
      data: subject,
      at: instantOf(clock),
      ...more,
    })
    const again = () => keys.txn({ compare: [], success: [op] })
    await keys.txn({
      compare: [],
      success: [put(keyspace.user.key(username), keyspace.user.encode(person)), op],
    })
    const stored = async () => {
      const kv = await keys.get(keyspace.mail.key(username, name.mailId))
      return kv && keyspace.mail.read(kv)
    }
    return { name, address, stored, again }
  }

  return {
    keys,
    clock,
    startTill,
    queue,
    async [Symbol.asyncDispose]() {
      await Promise.all(stops.map(stop => stop()))
      await rm(folder, { recursive: true, force: true, maxRetries: 3 })
    },
  }
}
