import { once } from 'node:events'
import { copyFile, readdir, readFile, rename, rm } from 'node:fs/promises'
import { type AddressInfo, createServer } from 'node:net'
import { expect, it, onTestFinished } from 'vitest'
import { linkAsVersion } from '../testing/packages/releases'
import { patiently } from '../testing/packages/user'
import { describeOnWindows, startTill } from '../testing/wine'

describeOnWindows('the zip for Windows', windows => {
  const inPackage = (name: string) => `${windows.packageFolder}\\${name}`
  const appData = `${windows.userFolder}\\AppData\\Roaming`

  it('includes koffi’s Windows library without its sources, and does not include etcd', async () => {
    const files = await readdir(windows.path(windows.packageFolder), { recursive: true })
    expect(files.filter(file => /koffi\.node$/.test(file))).toEqual([expect.stringContaining('win32_x64')])
    expect(files.filter(file => /koffi\/(doc|.*\.cc)$|etcd(utl)?\.exe$/.test(file))).toEqual([])
  })

  it('adds itself to the Start menu without PowerShell', async () => {
    const { stdout, stderr } = await windows.run(['cmd', '/c', inPackage('Add to Start menu.cmd')])
    expect(stdout, stderr).toContain('is in your Start menu')
    const shortcut = `${appData}\\Microsoft\\Windows\\Start Menu\\Programs\\TickETCD Box Office.lnk`
    expect(await readFile(windows.path(shortcut), 'latin1')).toContain(inPackage('Start Box Office.cmd'))
  })

  it('starts from the menu without PowerShell, and leaves no console open', async () => {
    // A till that is waiting for an external cluster does not start any nodes.
    const elsewhere = createServer(socket => socket.destroy()).listen(0, '127.0.0.1')
    onTestFinished(() => void elsewhere.close())
    await once(elsewhere, 'listening')
    const endpoint = `http://127.0.0.1:${(elsewhere.address() as AddressInfo).port}`
    const env = { TICKETCD_DATA_DIR: 'C:\\menu', TICKETCD_ENDPOINTS: endpoint }
    expect(await windows.run(['cmd', '/c', inPackage('Start Box Office.cmd')], env)).toMatchObject({
      status: 0,
    })
    const record = () => readFile(windows.path('C:\\menu\\run.json'), 'utf8').then(JSON.parse)
    await expect.poll(record, patiently).toHaveProperty('address')
    expect(await windows.inspect((await record()).pid)).toMatchObject({ hasConsole: false })
    await windows.restart()
  })

  it('runs an update and its etcd with the installed node.exe that the firewall allows, even when updating from 0.11.0', async () => {
    const update = `${appData}\\TickETCD Box Office\\versions\\99.0.0`
    await linkAsVersion(windows.path(windows.packageFolder), windows.path(update), '99.0.0')
    // Wine would treat two links to the same file as the same program.
    await rm(windows.path(`${update}\\runtime\\node.exe`))
    await copyFile(windows.path(inPackage('runtime\\node.exe')), windows.path(`${update}\\runtime\\node.exe`))
    await rename(
      windows.path('C:\\windows\\system32\\etcd.exe'),
      windows.path(`${update}\\runtime\\etcd.exe`),
    )
    const script = `${update}\\out\\main\\command.js`
    const starts = [
      { command: windows.command(), env: {} },
      // This is how the 0.11.0 command starts an update.
      {
        command: [`${update}\\runtime\\node.exe`, script],
        env: { TICKETCD_HANDED_OVER: '1', WINEPATH: inPackage('runtime') },
      },
    ]

    for (const [seat, { command, env }] of starts.entries()) {
      Object.assign(windows.env, env)
      const till = await startTill(windows, 'C:\\updated', command)
      expect(await till.terminal.system.welcome()).toMatchObject({ version: '99.0.0' })
      await (seat === 0 ? till.setUp() : till.signIn())
      await till.sell(seat)
      const { pid } = JSON.parse(await readFile(windows.path('C:\\updated\\run.json'), 'utf8'))
      expect(await windows.inspect(pid)).toMatchObject({ program: inPackage('runtime\\node.exe') })
      await windows.restart()
    }
  })
})
