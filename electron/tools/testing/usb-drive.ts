import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'

const run = (command: string, ...args: string[]) => execFileSync(command, args, { encoding: 'utf8' }).trim()

/** A real file system that is mounted and unmounted like a USB drive. Its mount point is not removed. Requires `mayMount`. */
export function makeUsbDrive() {
  const folder = mkdtempSync(join(tmpdir(), 'usb-drive-'))
  const [image, path, yes] = [join(folder, 'image'), join(folder, 'BOX OFFICE'), join(folder, 'yes')]
  mkdirSync(path)
  writeFileSync(yes, '1\n')
  run('truncate', '-s', '900M', image)
  run('mkfs.ext4', '-q', image)
  const device = run('losetup', '--find', '--show', image)
  // The kernel never reports a loop device as removable, so override that attribute while the drive is plugged in.
  const removable = realpathSync(`/sys/class/block/${basename(device)}/removable`)
  let isPluggedIn = false
  function pullOut(): void {
    if (isPluggedIn) run('umount', '--lazy', path, removable)
    isPluggedIn = false
  }
  return {
    path,
    plugIn(): void {
      run('mount', device, path)
      run('mount', '--bind', yes, removable)
      isPluggedIn = true
    },
    pullOut,
    [Symbol.dispose]() {
      pullOut()
      run('losetup', '--detach', device)
      rmSync(folder, { recursive: true, force: true })
    },
  }
}
