import type { FileHandle } from 'node:fs/promises'
import { open } from '../../../platform/os/file-system'

/** The layout of bbolt, etcd's database format (bbolt, db.go, page.go and bucket.go). All sizes are in bytes. */
const pageHeader = { flagsAt: 8, countAt: 10, overflowAt: 12, size: 16 }
const meta = { magicAt: 16, pageSizeAt: 24, rootAt: 32, transactionAt: 64, size: 80 }
const element = { positionAt: 4, keySizeAt: 8, valueSizeAt: 12, size: 16 }
const bucketHeaderSize = 16
const magic = 0xed0cdaed
const leafFlag = 2
/** The maximum page size for a small bucket. A larger value indicates corruption. */
const mostPageBytes = 1024 * 1024

/** Whether a file that begins with these bytes is an etcd database. Snapshots count as databases. */
export const beginsLikeDatabase = (start: Buffer): boolean =>
  start.length >= meta.magicAt + 4 && start.readUInt32LE(meta.magicAt) === magic

/**
 * Reads one value from a node's database or a snapshot, without running etcd. At most four pages are read, so the value
 * is found only if its bucket fits in one page.
 * @returns undefined if the value is not found, or the file is missing or damaged
 */
export async function readSmallBucket(
  path: string,
  bucket: string,
  key: string,
): Promise<string | undefined> {
  try {
    const file = await open(path, 'r')
    return valueIn(await bucketPage(file, bucket).finally(() => file.close()), key)?.toString()
  } catch {
    return undefined
  }
}

async function bucketPage(file: FileHandle, name: string): Promise<Buffer | undefined> {
  const read = async (position: number, size: number) => {
    const { buffer, bytesRead } = await file.read({
      buffer: Buffer.alloc(Math.min(size, mostPageBytes)),
      position,
    })
    return buffer.subarray(0, bytesRead)
  }
  const first = await read(0, meta.size)
  if (!beginsLikeDatabase(first)) return undefined
  const pageSize = first.readUInt32LE(meta.pageSizeAt)
  const page = async (id: bigint) => {
    const at = Number(id) * pageSize
    const morePages = (await read(at, pageHeader.size)).readUInt32LE(pageHeader.overflowAt)
    return read(at, (1 + morePages) * pageSize)
  }
  // The pointer to the page that lists the buckets alternates between the first two pages.
  const second = await read(pageSize, meta.size)
  const transactionOf = (one: Buffer) => one.readBigUInt64LE(meta.transactionAt)
  const newest = beginsLikeDatabase(second) && transactionOf(second) > transactionOf(first) ? second : first
  const header = valueIn(await page(newest.readBigUInt64LE(meta.rootAt)), name)
  // A bucket without its own page is stored inline, directly after its header.
  const own = header?.readBigUInt64LE(0)
  return own ? page(own) : header?.subarray(bucketHeaderSize)
}

function valueIn(page: Buffer | undefined, key: string): Buffer | undefined {
  if (page?.readUInt16LE(pageHeader.flagsAt) !== leafFlag) return undefined
  for (let n = 0; n < page.readUInt16LE(pageHeader.countAt); n++) {
    const at = pageHeader.size + n * element.size
    const keyAt = at + page.readUInt32LE(at + element.positionAt)
    const valueAt = keyAt + page.readUInt32LE(at + element.keySizeAt)
    if (page.toString('utf8', keyAt, valueAt) === key)
      return page.subarray(valueAt, valueAt + page.readUInt32LE(at + element.valueSizeAt))
  }
  return undefined
}
