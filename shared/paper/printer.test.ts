import { expect, it } from 'vitest'
import { isDevicePath, printerAddress, printerSystem, routeTo } from './printer'

const systemsOf = (path: string) => printerSystem.options.filter(system => isDevicePath(system, path))

it.each([
  ['linux', ['/dev/usb/lp0', '/dev/lp1', '/dev/ttyUSB0']],
  ['macos', ['/dev/cu.usbserial-1410', '/dev/cu.TM-P20_001']],
  ['windows', ['COM3', 'com12', 'LPT1', '\\\\computer\\Receipt', '\\\\10.0.0.7\\Bon Süd']],
])('recognises the ports of %s', (system, paths) => {
  for (const path of paths) expect(systemsOf(path), path).toEqual([system])
})

it.each([
  ...['/dev/sda', '/etc/passwd', '/dev/usb/../sda', '/dev/lp0/../mem', '/dev/cu.a/../disk0', '/dev/lp0\n'],
  ...['COM3.txt', 'COM0', 'C:\\COM3', 'NUL', '\\\\.\\C:', '\\\\?\\C:', '\\\\computer\\C$\\boot.ini'],
])('does not accept %j as a port', path => {
  expect(printerAddress.safeParse({ kind: 'device', path }).success).toBe(false)
})

it('reaches a share through the spooler, and never opens it as a file', () => {
  const path = '\\\\computer\\C$'
  expect(routeTo({ kind: 'device', path })).toEqual({ kind: 'queue', name: path })
})
