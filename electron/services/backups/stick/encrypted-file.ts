import { createReadStream } from 'node:fs'
import { stat } from 'node:fs/promises'
import { basename, join } from 'node:path'
import { Readable } from 'node:stream'
import { encryptedSuffix } from '#shared/backups/stick'
import { coded } from '#shared/languages/coded'
import { BackupFailure, fileFailure } from '../../../cluster/etcd/backup/failure'
import { writeWhole } from '../../../platform/files/write-whole'
import { mkdir } from '../../../platform/os/file-system'
import { requireReadable } from '../folder-answers'

/* Files use the age format (age-encryption.org) with the key as the passphrase, so other programs can open them. */

/** The key is long and random, so a higher work factor would only stall the counter. */
const workFactor = 10

const streamOf = (path: string) => Readable.toWeb(createReadStream(path)) as ReadableStream<Uint8Array>

/** @throws BackupFailure */
export async function encryptInto(folder: string, backup: string, key: string): Promise<void> {
  const encrypter = new (await import('age-encryption')).Encrypter()
  encrypter.setPassphrase(key)
  encrypter.setScryptWorkFactor(workFactor)
  await writeWhole(
    join(folder, basename(backup) + encryptedSuffix),
    await encrypter.encrypt(streamOf(backup)),
  ).catch(error => Promise.reject(fileFailure(folder, error)))
}

/** @param typed the key, with or without its dashes. @returns the path of the decrypted backup. @throws BackupFailure */
export async function decryptInto(folder: string, path: string, typed: string) {
  await requireReadable(path)
  await stat(path).catch(error => Promise.reject(fileFailure(path, error)))
  const decrypter = new (await import('age-encryption')).Decrypter()
  decrypter.addPassphrase(typed.replace(/\D/g, '').replace(/(\d{5})(?=\d)/g, '$1-'))
  const damaged = (cause: unknown) => new BackupFailure('damaged', coded.backup.damaged(path), { cause })
  const plain = await decrypter.decrypt(streamOf(path)).catch((error: Error) => {
    throw /no identity matched/.test(error.message)
      ? new BackupFailure('denied', coded.backup.wrongKey())
      : damaged(error)
  })
  const name = basename(path, encryptedSuffix)
  await mkdir(folder, { recursive: true, mode: 0o700 })
  await writeWhole(join(folder, name), plain).catch((error: NodeJS.ErrnoException) => {
    throw error.code ? fileFailure(folder, error) : damaged(error)
  })
  return { folder, name }
}
