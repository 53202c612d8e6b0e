import { mkdir, readdir } from 'node:fs/promises'
import { expect, it } from 'vitest'
import { patiently } from '../../../tools/testing/packages/user'
import { describeOnWindows } from '../../../tools/testing/wine'

describeOnWindows('the self-test of the Windows package', windows => {
  it('sells, renders, reports, backs up, restores and restarts in a folder with an awkward name', async () => {
    const folder = 'C:\\Keane, Nora 100% #1 Касса 售票'
    await mkdir(windows.path(folder))
    await windows.run(['reg', 'add', 'HKCU\\Environment', '/v', 'TEMP', '/d', folder, '/f'])
    const inFolder = () => readdir(windows.path(folder))

    const selfTest = windows.start([
      'cmd',
      '/c',
      `${windows.packageFolder}\\ticketcd-box-office.cmd`,
      'self-test',
      '--json',
    ])
    await expect.poll(inFolder, patiently).not.toEqual([])
    const { status, stdout, stderr } = await selfTest.ended

    expect(status, stderr).toBe(0)
    expect(JSON.parse(stdout)).toMatchObject({ ok: true })
    expect((await inFolder()).filter(name => !name.startsWith('ticketcd-ports-'))).toEqual([])
  })
})
