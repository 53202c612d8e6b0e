import { stat } from 'node:fs/promises'
import { join } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import { coded, MessageError } from '#shared/languages/coded'
import { download } from '../../../cluster/etcd/local/obtain/download'
import { sha256Of } from '../../../platform/files/sha256'
import { type Release, release, releaseFileName } from '../../../platform/installation/release'
import { copyFile, readFile } from '../../../platform/os/file-system'
import { readTypedPath } from '../../../platform/os/typed-path'

const answerWithinMs = 10_000

const isAddress = (source: string) => /^https?:/i.test(source)
const addressOf = (source: string, name: string) => `${source.replace(/\/+$/, '')}/${name}`

/** Interprets the text as a web address, or else as a folder path. @throws Refusal `BAD_PATH` */
export const readTypedSource = (typed: string, stored: string | undefined): string =>
  /^https?:\/\/\S+$/i.test(typed.trim()) ? typed.trim() : readTypedPath(typed, stored)

/** Packages are not signed, and anything sent over plain HTTP can be replaced in transit. */
const isTrusted = (source: string): boolean => !/^http:/i.test(source)

/** The release available from a folder or URL, and whether that source is trusted. */
export async function readRelease(
  source: string,
): Promise<(Release & { isTrusted: boolean }) | 'unreachable' | 'no-release'> {
  const read = await readList(source).catch(() => undefined)
  if (!read) return 'unreachable'
  try {
    // Trimming also drops a byte order mark.
    return {
      ...release.parse(JSON.parse(read.text.trim())),
      isTrusted: isTrusted(source) && isTrusted(read.from),
    }
  } catch {
    return 'no-release'
  }
}

async function readList(source: string): Promise<{ text: string; from: string }> {
  if (isAddress(source)) {
    const answer = await fetch(addressOf(source, releaseFileName), {
      signal: AbortSignal.timeout(answerWithinMs),
    })
    return { text: await answer.text(), from: answer.url }
  }
  const reading = readings.get(source) ?? readInFolder(source).finally(() => readings.delete(source))
  readings.set(source, reading)
  const text = await Promise.race([reading, delay(answerWithinMs, undefined, { ref: false })])
  if (text === undefined) throw new MessageError(coded.cluster.silent(source))
  return { text, from: source }
}

/**
 * Reads of one folder never overlap. Each read of an unreachable share blocks one of Node's four file I/O threads, and
 * sales need those threads.
 */
const readings = new Map<string, Promise<string>>()

async function readInFolder(folder: string): Promise<string> {
  await stat(folder)
  return readFile(join(folder, releaseFileName), 'utf8').catch(() => '')
}

/** Copies a file from the source to `path`. @returns the copy's SHA-256 */
export async function fetchFile(source: string, name: string, path: string): Promise<string> {
  if (isAddress(source)) return download(addressOf(source, name), path, () => {})
  await copyFile(join(source, name), path)
  return sha256Of(path)
}
