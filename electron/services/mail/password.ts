import { isDeepStrictEqual } from 'node:util'
import { keepsPassword, type MailServer } from '#shared/mail/mail'
import { backgroundJob } from '../../cluster/background-job'
import { fileSecrets, keptIn, type SecretStore, unseal } from '../../cluster/data-folder'
import { settingOf, venueFormatVersion } from '../../data/replica'
import type { TerminalParts } from '../../terminal/uses'
import type { Server } from './failures'
import { changeMailing, readSetup } from './mailing'
import { removeSharedPassword, wasSavedHere } from './shared-password'

export interface PasswordOptions extends TerminalParts {
  ownDir: string
  secrets?: SecretStore | undefined
}

/** Stores the mail server's password on this till. Its background job publishes whether this till has the password. */
export function keepPassword(options: PasswordOptions) {
  const { connection, replica, terminalId, secrets = fileSecrets } = options
  const file = keptIn(options.ownDir).mailPassword

  async function open() {
    const kept = await file.read()
    const password = await unseal(kept, secrets)
    return kept && password !== undefined ? { server: kept.server, password } : undefined
  }
  let own = open().catch(() => undefined)

  async function typedFor(server: MailServer | undefined): Promise<string | undefined> {
    const typed = await own
    return server && keepsPassword(typed?.server, server) ? typed?.password : undefined
  }

  async function keep({ mailPassword: _shared, ...server }: Server, password: string): Promise<void> {
    await file.write({ server, keptBy: await secrets.keptBy(), sealed: await secrets.seal(password) })
    own = Promise.resolve({ server, password })
  }

  const watched = () => [
    settingOf(replica.state, 'mail'),
    settingOf(replica.state, 'mailing')?.passwordAt,
    venueFormatVersion(replica.state),
  ]
  let known = watched()
  const telling = backgroundJob(options, {
    name: 'mail-password',
    does: 'maintain the mail server password',
    everyMs: Number.POSITIVE_INFINITY,
    againMs: 30_000,
    atOnce: true,
    async work() {
      const { server, serverRevision } = await readSetup(connection)
      const typed = await typedFor(server)
      const shared = server?.mailPassword
      if (shared && shared !== typed && (typed || (await wasSavedHere(options, serverRevision))))
        await keep(server, shared)
      const here = (await typedFor(server)) ? [terminalId] : []
      await changeMailing(connection, ({ mailing }) => ({
        passwordAt: [...mailing.passwordAt.filter(till => till !== terminalId), ...here].sort(),
      }))
      return removeSharedPassword(options)
    },
    onClose: replica.onChange(({ anew, welcome }) => {
      if (!anew && (!welcome || isDeepStrictEqual(known, watched()))) return
      known = watched()
      telling.soon()
    }),
  })

  return {
    ...telling,
    keep,
    async forget(): Promise<void> {
      await file.write(undefined)
      own = Promise.resolve(undefined)
    },
    /** The server settings with this till's password, or undefined if the till does not have it. */
    async unlock(server: Server | undefined): Promise<Server | undefined> {
      if (!server?.user) return server
      const mailPassword = server.mailPassword ?? (await typedFor(server))
      return mailPassword ? { ...server, mailPassword } : undefined
    },
  }
}
export type Password = ReturnType<typeof keepPassword>
