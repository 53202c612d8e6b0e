import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import { z } from 'zod'
import { keyspace } from '../../data/keyspace'
import { startPrintingTill } from '../../tools/testing/printing-till'
import { printAt } from '../../tools/testing/raw-printing'
import { workerCluster } from '../../tools/testing/worker-cluster'

/** The printer addresses that release 0.11.0 can read. With any other kind, that release cannot read the till's record at all. */
const addressOfRelease11 = z.discriminatedUnion('kind', [
  z.looseObject({ kind: z.literal('network'), host: z.string(), port: z.number() }),
  z.looseObject({
    kind: z.literal('device'),
    path: z.string().regex(/^\/dev\/((usb\/)?lp\d{1,3}|tty(USB|ACM|S)\d{1,3})$/),
  }),
])

it('stores a newer kind of printer so that 0.11.0 can read the record and sees a printer that is off', async () => {
  await using till = await startPrintingTill()
  vi.stubEnv('CUPS_SERVER', join(till.dataDir, 'no-server'))
  onTestFinished(() => void vi.unstubAllEnvs())
  const keys = (await workerCluster()).connection(till.namespace)
  const seenByRelease11 = async () => {
    const { kvs } = await keys.range(keyspace.terminal.prefix(), 'terminal;')
    const [printer] = kvs.flatMap(kv => JSON.parse(kv.value).printer ?? [])
    return addressOfRelease11.parse(printer.address)
  }

  const paths = ['COM3', 'LPT1', '\\\\localhost\\Receipt', '/dev/cu.usbserial']
  const devices = paths.map(path => ({ kind: 'device' as const, path }))
  for (const address of [{ kind: 'queue' as const, name: 'Roll' }, ...devices]) {
    expect((await printAt(till.page, address)).settings?.address).toEqual(address)
    expect(await seenByRelease11()).toEqual({ kind: 'device', path: '/dev/lp999' })
  }
  expect(existsSync('/dev/lp999')).toBe(false)

  const known = { kind: 'device', path: '/dev/usb/lp97' } as const
  expect((await printAt(till.page, known)).settings?.address).toEqual(known)
  expect(await seenByRelease11()).toEqual(known)
})
