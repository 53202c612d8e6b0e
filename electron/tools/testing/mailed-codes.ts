import { hash } from 'node:crypto'
import { once } from 'node:events'
import { type AddressInfo, createServer } from 'node:net'
import { assert } from 'vitest'
import type { CodePurpose } from '#shared/accounts/code'
import { newId } from '#shared/base/ids'
import type { TerminalClient } from '#shared/contract/index'
import type { Connection } from '../../cluster/etcd/model'
import { keyspace } from '../../data/keyspace'

/** Gives a venue a mail server that is always busy, so that its emails stay in the outbox. */
export async function withBusyMailServer(admin: TerminalClient): Promise<AsyncDisposable> {
  const host = '127.0.0.1'
  const listener = createServer(line =>
    line
      .on('error', () => {})
      .resume()
      .end('421 Busy\r\n'),
  ).listen(0, host)
  await once(listener, 'listening')
  const { port } = listener.address() as AddressInfo
  const server = { host, port, encryption: 'none', sender: 'house@example.test' } as const
  await admin.mail.setServer({ operationId: newId(), server })
  return {
    async [Symbol.asyncDispose]() {
      await admin.mail.setServer({ operationId: newId(), server: null })
      listener.close()
    },
  }
}

/** Returns an email address together with the verification code that was sent to it. */
export async function proofOf(keys: Connection, purpose: CodePurpose, email: string) {
  const kv = await keys.get(keyspace.mailCode.key(purpose, hash('sha256', email)))
  assert(kv, `No code was sent to ${email}`)
  return { email, code: keyspace.mailCode.read(kv).mailedCode }
}
