import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, dirname, join } from 'node:path'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { drivesIn } from './drives'

let root: string
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'ticketcd-drives-'))
})
afterEach(() => rmSync(root, { recursive: true }))

function inRoot(path: string): string {
  mkdirSync(dirname(join(root, path)), { recursive: true })
  return join(root, path)
}
const link = (path: string, target: string) => symlinkSync(join(root, target), inRoot(path))

function addDevice(place: string, attributes: Record<string, string>): void {
  for (const [name, value] of Object.entries(attributes))
    writeFileSync(inRoot(`sys/devices/${place}/${name}`), `${value}\n`)
  link(`sys/class/block/${basename(place)}`, `sys/devices/${place}`)
  writeFileSync(inRoot(`dev/${basename(place)}`), '')
}

it('lists USB drives, USB hard disks and memory cards, but no built-in, read-only or system disk', () => {
  addDevice('ata1/block/sda', { removable: '0' })
  addDevice('ata2/block/sr0', { removable: '1' })
  addDevice('ata3/block/sdb', { removable: '1' })
  addDevice('ata3/block/sdb/sdb1', { partition: '1' })
  addDevice('usb2/2-1/block/sdc', { removable: '0' })
  addDevice('virtual/block/dm-0', { removable: '0' })
  link('sys/devices/virtual/block/dm-0/slaves/sdc', 'sys/devices/usb2/2-1/block/sdc')
  link('dev/mapper/luks-1', 'dev/dm-0')
  addDevice('mmc0/block/mmcblk0', { 'device/type': 'SD' })
  addDevice('mmc0/block/mmcblk0/mmcblk0p1', { partition: '1' })
  addDevice('mmc0/block/mmcblk0/mmcblk0p2', { partition: '2' })
  addDevice('mmc1/block/mmcblk1', { 'device/type': 'SD' })
  link('dev/disk/by-label/BOX\\x20OFFICE', 'dev/sdb1')
  const mounts = [
    '/dev/mmcblk0p2 / ext4 rw 0 0',
    '/dev/mmcblk0p1 /boot vfat rw 0 0',
    'tmpfs /run tmpfs rw 0 0',
    '/dev/sda /srv ext4 rw 0 0',
    '/dev/sr0 /media/anna/CD iso9660 ro 0 0',
    '/dev/sdb1 /media/anna/BOX\\040OFFICE vfat rw,nosuid 0 0',
    '/dev/mapper/luks-1 /mnt/safe ext4 rw 0 0',
    '/dev/mmcblk1 /mnt/card exfat rw 0 0',
    '/dev/sdz1 /mnt/pulled-out vfat rw 0 0',
  ]
  writeFileSync(inRoot('proc/self/mounts'), `${mounts.join('\n')}\n`)
  expect(drivesIn(root)).toEqual([
    { path: '/media/anna/BOX OFFICE', label: 'BOX OFFICE' },
    { path: '/mnt/safe', label: '' },
    { path: '/mnt/card', label: '' },
  ])
})

it('returns "unknown" without the mount table or without sysfs', () => {
  expect(drivesIn(root)).toBe('unknown')
  writeFileSync(inRoot('proc/self/mounts'), '/dev/sdb1 /mnt/usb vfat rw 0 0\n')
  expect(drivesIn(root)).toBe('unknown')
})
