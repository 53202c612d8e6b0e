import { bulkhead } from 'cockatiel'
import { newId } from '#shared/base/ids'
import type { Service } from '#shared/contract/service'
import type { Signature } from '#shared/signing/signing'
import { keyspace } from '../../data/keyspace'
import { editRecord } from '../../terminal/edit-record'
import type { TerminalParts } from '../../terminal/uses'
import { deviceOf, signTrail } from './sign-trail'

/** Signs each receipt and Z report with this till's signing device, and looks up signatures from any till. */
export interface SigningService extends Service<'signing'> {
  /** Signs new documents in the background. */
  wake(): void
  /**
   * Waits until this till has signed all its documents.
   * @returns undefined if no device was enabled for that document
   * @throws ClusterFailure
   */
  signatureOf(terminalId: string, name: string): Promise<Signature | undefined>
  /**
   * Shares this till's device, and any later changes to it, with the unattended terminal in the same process. That
   * terminal's receipts then wait for their signatures too.
   * @throws ClusterFailure
   */
  shareWith(guest: HostedSigner): Promise<void>
  close(): Promise<void>
}

interface HostedSigner {
  terminalId: string
  signing: SigningService
}

/** @throws ClusterFailure */
export async function createSigning(options: TerminalParts): Promise<SigningService> {
  const { connection, terminalId, auditLog, log } = options
  const { signer, signature } = keyspace
  const key = signer.key(terminalId)
  const queue = bulkhead(1, Number.MAX_SAFE_INTEGER)
  const read = async () => {
    const kv = await connection.get(key)
    return kv && signer.read(kv)
  }
  /** A till that has never had a device makes no further cluster requests. */
  let hasSigned = (await connection.get(key)) !== undefined
  const signNew = () => queue.execute(() => signTrail(options))
  const wake = () => {
    if (!hasSigned) return
    signNew().catch((err: unknown) =>
      log.warn(
        { 'event.action': 'signing-failed', err },
        'could not sign; will try again with the next receipt',
      ),
    )
  }

  const device = async () => ({ device: deviceOf(await read()) ?? null })
  let guest: HostedSigner | undefined

  async function share() {
    if (!guest) return
    const [own, guests] = await Promise.all([device(), guest.signing.device({})])
    if (own.device !== guests.device)
      await guest.signing.setDevice({ username: guest.terminalId }, { operationId: newId(), ...own })
  }

  return {
    wake,
    device,
    shareWith(unattended) {
      guest = unattended
      return queue.execute(share)
    },
    async signatureOf(till, name) {
      if (till === guest?.terminalId) return guest.signing.signatureOf(till, name)
      if (till === terminalId && !hasSigned) return undefined
      if (till === terminalId) await signNew()
      const kv = await connection.get(signature.key(till, name))
      return kv && signature.read(kv)
    },
    setDevice: (by, { operationId, device }) =>
      queue.execute(async () => {
        hasSigned = true
        await signTrail(options)
        await editRecord(options, { kind: signer, key, by, what: terminalId, operationId }, async now => {
          const lastRecord = now?.device ? now.lastRecord : (await auditLog.latest()).sequences.lastAudit
          const value = { lastCounter: 0, ...now, lastRecord, device: device ?? undefined }
          return { value, action: 'signing-device-set', detail: { device } }
        })
        await share()
      }),
    close: () => queue.execute(async () => {}),
  }
}
