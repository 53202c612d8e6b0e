import { expect, it } from 'vitest'
import { drivesIn } from './drives'

it('lists the writable disks in /Volumes, but no share, disk image or hidden volume', () => {
  const table = [
    '/dev/disk3s1s1 on / (apfs, sealed, local, read-only, journaled)',
    '/dev/disk3s3 on /Volumes/Recovery (apfs, local, journaled, nobrowse)',
    '//anna@office/backups on /Volumes/backups (smbfs, nodev, nosuid, mounted by anna)',
    '/dev/disk5s1 on /Volumes/Installer (hfs, local, nodev, nosuid, read-only, mounted by anna)',
    '/dev/disk4s1 on /Volumes/Box office (2) (msdos, local, nodev, nosuid, noowners)',
  ]
  expect(drivesIn(table.join('\n'))).toEqual([{ path: '/Volumes/Box office (2)', label: 'Box office (2)' }])
})
