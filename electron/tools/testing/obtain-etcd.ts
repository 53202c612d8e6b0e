/** Finds or downloads etcd for the tests and prints its path. Progress is written to stderr. */

import pino from 'pino'
import { englishOf } from '#shared/languages/coded'
import { defaultCacheDir } from '../../cluster/data-folder'
import { LocalClusterFailure, obtainEtcd } from '../../cluster/etcd/local'

try {
  const { path } = await obtainEtcd({
    cacheDir: defaultCacheDir(),
    log: pino({ level: 'warn' }, pino.destination(2)),
    onProgress: step => process.stderr.write(`${englishOf(step)}\n`),
  })
  process.stdout.write(`${path}\n`)
} catch (error) {
  if (!(error instanceof LocalClusterFailure)) throw error
  process.stderr.write(`${error.message}\n`)
  process.exitCode = 1
}
