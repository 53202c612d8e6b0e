import { Refusal } from '#shared/contract/refusals'
import type { Service } from '#shared/contract/service'
import { catalogues } from '#shared/languages/all'
import { coded } from '#shared/languages/coded'
import { keepsPassword, mailServer } from '#shared/mail/mail'
import { keyspace } from '../../keyspace'
import { editRecord, found } from '../../terminal/edit-record'
import type { TerminalParts } from '../../terminal/uses'
import type { watchMailbox } from './bounces'
import { compose } from './compose'
import { readerOf } from './readers'
import { handOver } from './smtp'
import { changeMail, onShelf, waiting } from './store'

const setting = keyspace.config.mail

/** The house's server: reading, changing and trying its setting. No answer has the password. */
export function serverSettings(
  options: TerminalParts & { silenceMs: number; signal: AbortSignal },
  mailbox: Pick<ReturnType<typeof watchMailbox>, 'readNow'>,
): Service<'mail', 'server' | 'setServer' | 'test'> {
  const { connection, replica, clock, silenceMs, signal } = options
  const saved = async () => {
    const kv = await connection.get(setting.key())
    return kv && setting.read(kv)
  }
  return {
    // The schema leaves out all fields that it does not name.
    server: async () => ({ server: mailServer.safeParse(await saved()).data ?? null }),

    async setServer(by, { operationId, server, password }) {
      const edit = { kind: setting, key: setting.key(), by, what: coded.thing.mailServer(), operationId }
      await editRecord(options, edit, before => {
        const kept = server && keepsPassword(before, server) ? before?.mailPassword : undefined
        const mailPassword = server?.user && (password ?? kept)
        if (server?.user && !mailPassword) throw new Refusal('MAIL_PASSWORD_NEEDED', {})
        const value = server ? { ...server, mailPassword } : undefined
        return { value, action: 'mail-server-set', detail: { host: server?.host ?? null } }
      })
      // What has failed with the old setting need not wait for the end of its pause.
      for await (const { key, dueMs } of onShelf(connection, 'waiting'))
        if (dueMs > clock.now())
          await changeMail(connection, key, now =>
            now.state === 'waiting' && now.problem ? waiting(now, clock.now()) : undefined,
          )
    },

    async test({ address }) {
      const server = found(await saved(), 'mail server', setting.key())
      const reader = await readerOf(options, { address })
      const { subject, body } = catalogues[reader.language].mailText.letter.test
      const envelope = { sender: server.sender, reader, state: replica.state, nowMs: clock.now() }
      const content = () => compose({ subject, body: [body] }, envelope)
      const [{ problem }, ofMailbox] = await Promise.all([
        handOver(server, { address, content, silenceMs, signal }),
        mailbox.readNow(server),
      ])
      return { sending: problem, mailbox: ofMailbox }
    },
  }
}
