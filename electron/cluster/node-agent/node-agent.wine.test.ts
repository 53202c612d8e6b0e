import { readdir, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { until } from '../../tools/testing/computers/until'
import { describeOnWindows, startTill, type WineTill } from '../../tools/testing/wine'
import { readAccess } from '../data-folder'
import { byItself } from './at-boot'
import { readRecord } from './record'

describeOnWindows('a primary and its standby on Windows', windows => {
  const [office, foyer] = ['C:\\office', 'C:\\foyer']

  async function logIn(folder: string): Promise<string> {
    const names = await readdir(join(folder, 'logs'))
    return (await Promise.all(names.map(name => readFile(join(folder, 'logs', name), 'utf8')))).join('')
  }

  async function hasStandby({ terminal }: WineTill) {
    for await (const { way, isChanging, computers } of await terminal.standstill.topology())
      return way === 'copy' && !isChanging && computers.some(({ node }) => node === 'follows')
    return false
  }

  it('copies the data, stays awake, and starts without a prompt after a logoff', async () => {
    const primary = await startTill(windows, office)
    await primary.setUp()
    await primary.sell(0)
    const invite = ['invite', '--keeps-data', '--address', '127.0.0.1', '--json', '--data-dir', office]
    const { code } = JSON.parse((await windows.run(windows.command(...invite))).stdout)
    const standby = await startTill(windows, foyer, windows.command('--join', code))
    // On Windows, etcd crashes once on receiving the data, because it renames a file that it has open.
    await until('the standby has all data', () => hasStandby(standby))
    await standby.signIn()
    await standby.sell(1)
    const { keeper: nodeAgent = '' } = (await readAccess(windows.path(office))) ?? {}
    const folder = join(windows.path(office), nodeAgent)
    expect(await logIn(folder)).toContain('"staying-awake"')

    await windows.endSession()
    expect(await logIn(windows.path(office))).toContain('"app-closed"')

    // With no till running, the node agent has to detect the logoff itself.
    windows.start(windows.node(`${windows.packageFolder}\\out\\main\\keeper.js`, office, nodeAgent, byItself))
    await until('the node runs', async () => (await readRecord(folder))?.lastRun?.isClean === false)
    await until('etcd runs', () => readFile(join(folder, 'processes.json')))
    await windows.endSession()
    const record = await readRecord(folder)
    expect(record?.lastRun?.isClean).toBe(true)

    const lastNight = { isClean: true, at: Date.now() - 12 * 3_600_000 }
    await writeFile(join(folder, 'house.json'), JSON.stringify({ ...record, lastRun: lastNight }))
    const alone = await startTill(windows, office)
    await until('the till has started', () => alone.signIn().then(() => true))
    await alone.sell(2)
  })
})
