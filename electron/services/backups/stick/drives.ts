import type { RemovableDrive } from '#shared/backups/stick'
import { freeBytes } from '../../../platform/files/free-bytes'
import { platform } from '../../../platform/os'
import type { Unknown } from '../../../platform/os/model'

let listing: Promise<RemovableDrive[] | Unknown> | undefined

/** A hung drive blocks one of the four file I/O threads that sales also need, so only one listing runs at a time. */
export function removableDrives(): Promise<RemovableDrive[] | Unknown> {
  listing ??= list().finally(() => {
    listing = undefined
  })
  return listing
}

async function list(): Promise<RemovableDrive[] | Unknown> {
  const drives = await platform.drives.removable()
  if (drives === 'unknown') return drives
  const listed: RemovableDrive[] = []
  for (const drive of drives)
    listed.push({ ...drive, freeBytes: await freeBytes(drive.path).catch(() => undefined) })
  return listed
}
