import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'

/** Only root can create a disk that can be frozen. */
export const mayMount = process.platform === 'linux' && process.getuid?.() === 0

/** A separate disk for nodes or other data. A test can freeze the disk, which blocks all writes to it. */
export function makeDisk() {
  const folder = mkdtempSync(join(tmpdir(), 'hanging-disk-'))
  const run = (command: string, ...args: string[]) => execFileSync(command, args, { stdio: 'ignore' })
  const [image, mounted] = [join(folder, 'disk'), join(folder, 'mounted')]
  mkdirSync(mounted)
  run('truncate', '-s', '900M', image)
  run('mkfs.ext4', '-q', image)
  run('mount', '-o', 'loop', image, mounted)
  return {
    path: mounted,
    takes: (nodes: readonly string[]) => (dataDir: string) => {
      mkdirSync(join(dataDir, 'etcd'))
      for (const name of nodes) {
        mkdirSync(join(mounted, name))
        symlinkSync(join(mounted, name), join(dataDir, 'etcd', name))
      }
    },
    /** Always thaws the disk after `work`, because a node blocked on disk I/O cannot even be killed. */
    async whileFrozen(work: () => Promise<unknown>) {
      run('fsfreeze', '--freeze', mounted)
      try {
        await work()
      } finally {
        run('fsfreeze', '--unfreeze', mounted)
      }
    },
    async [Symbol.asyncDispose]() {
      run('umount', '--lazy', mounted)
      rmSync(folder, { recursive: true, force: true })
    },
  }
}
