import { Refusal } from '#shared/contract/refusals'
import type { Service } from '#shared/contract/service'
import { catalogueFor } from '#shared/languages/all'
import { coded } from '#shared/languages/coded'
import { keepsPassword, mailServer } from '#shared/mail/mail'
import { unchanged } from '../../cluster/etcd/txn'
import { formatVersions, keyspace } from '../../data/keyspace'
import { editRecord, found } from '../../terminal/edit-record'
import { raiseFor } from '../../terminal/raise-format-version'
import type { TerminalParts } from '../../terminal/uses'
import { sendAllAgain } from './again'
import type { watchMailbox } from './bounces'
import { compose } from './compose'
import { changeMailing, readSetup } from './mailing'
import type { Password } from './password'
import { readerOf } from './readers'
import { openSmtp } from './smtp'
import { endStops } from './stops'

const { mail: setting, publicAddress, level } = keyspace.config

/** Reads, changes and tests the venue's mail server settings. The password is never returned. */
export function serverSettings(
  options: TerminalParts & { silenceMs: number; signal: AbortSignal; password: Password },
  mailbox: Pick<ReturnType<typeof watchMailbox>, 'readNow'>,
): Service<'mail', 'server' | 'setServer' | 'setPublicAddress' | 'test'> {
  const { connection, replica, clock, silenceMs, signal, password } = options
  const what = coded.thing.mailServer()
  return {
    async server() {
      const { server, mailing } = await readSetup(connection)
      const address = await connection.get(publicAddress.key())
      return {
        // The schema strips unknown fields.
        server: mailServer.safeParse(server).data ?? null,
        passwordAt: server?.user && !server.mailPassword ? mailing.passwordAt : undefined,
        publicAddress: address && publicAddress.read(address).url,
      }
    },

    async setServer(by, { operationId, server, password: typed }) {
      if (server?.user) await raiseFor(options, by, formatVersions.changes)
      // Before replacing the setting, make sure that a previously shared password is also removed from the history.
      await password.look()
      await editRecord(
        options,
        { kind: setting, key: setting.key(), by, what, operationId },
        async before => {
          const isSameAccount = server !== null && keepsPassword(before, server)
          if (server?.user && !typed && !isSameAccount) throw new Refusal('MAIL_PASSWORD_NEEDED', {})
          const raised = await connection.get(level.key())
          const isShared = !raised || level.read(raised).level < formatVersions.changes
          const mailPassword = server?.user && isShared ? (typed ?? before?.mailPassword) : undefined
          return {
            value: server ? { ...server, mailPassword } : undefined,
            action: 'mail-server-set',
            detail: { host: server?.host ?? null },
            compare: [unchanged(level.key(), raised?.modRevision ?? 0)],
            onWritten: () => changeMailing(connection, () => (isSameAccount ? {} : { passwordAt: [] })),
          }
        },
      )
      if (!server?.user || typed === null) await password.forget()
      else if (typed) await password.keep(server, typed)
      await password.look()
      await sendAllAgain(options, [])
    },

    async setPublicAddress(by, { url }) {
      await editRecord(options, { kind: publicAddress, key: publicAddress.key(), by, what }, () => ({
        value: url === null ? undefined : { url },
        action: 'public-address-set',
        detail: { url },
      }))
    },

    async test({ address }) {
      const saved = found((await readSetup(connection)).server, 'mail server', setting.key())
      const server = await password.unlock(saved)
      if (!server) throw new Refusal('MAIL_PASSWORD_NEEDED', {})
      const smtp = openSmtp()
      const reader = await readerOf(options, { address })
      const { subject, body } = catalogueFor(reader).mailText.letter.test
      const envelope = { sender: server.sender, reader, connection, replica, nowMs: clock.now() }
      const content = () => compose({ subject, body: [body] }, envelope)
      const [{ problem }, ofMailbox] = await Promise.all([
        smtp.handOver(server, { address, content, silenceMs, signal }).finally(smtp.close),
        mailbox.readNow(server),
      ])
      if (!problem) await endStops(options)
      return { sending: problem, mailbox: ofMailbox }
    },
  }
}
