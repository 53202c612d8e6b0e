import { expect, it } from 'vitest'
import { patiently } from '../../tools/testing/packages/user'
import { describeOnWindows, startTill } from '../../tools/testing/wine'

describeOnWindows('a data folder on Windows', windows => {
  const dataDir = 'C:\\Keane, Nóra\\100% #1 Театр'

  /** Opens `run.json` exclusively, as a backup program does. The `forMs` timer starts when a till tries to replace the file. */
  async function holdRunRecord(forMs: number) {
    const script = `process.chdir(process.argv[1]); fs.openSync('run.json', 0x10000000); console.log('held')
      const hasDraft = () => fs.readdirSync('.').some(name => name.startsWith('run.json.'))
      setInterval(() => hasDraft() && setTimeout(process.exit, ${forMs}), 50)`
    const holder = windows.start(windows.node('-e', script, dataDir))
    await expect.poll(holder.output, patiently).toContain('held')
    return holder
  }

  it('can have any name, allows one till at a time, and waits for a file locked by another program', async () => {
    const till = await startTill(windows, dataDir)
    await till.setUp()
    const orderId = await till.sell(0)
    const second = await windows.run(windows.command('--headless', '--data-dir', dataDir))
    expect(second).toMatchObject({ status: 0, stderr: expect.stringContaining('is already running') })
    expect(JSON.parse(second.stdout).url).toBe(till.address)
    await windows.restart()

    const stubborn = await holdRunRecord(120_000)
    const refused = await windows.run(windows.command('--headless', '--data-dir', dataDir))
    expect(refused).toMatchObject({
      status: 1,
      stderr: expect.stringContaining(`is using ${dataDir}\\run.json.`),
    })
    await stubborn.kill()

    await holdRunRecord(5_000)
    const again = await startTill(windows, dataDir)
    await again.signIn()
    await again.sell(1)
    expect(await again.terminal.orders.get({ orderId })).toMatchObject({ status: 'sold' })
  })
})
