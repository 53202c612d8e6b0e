import { mkdir, readdir, rm, symlink, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { describeOnWindows, startTill } from '../../../tools/testing/wine'

describeOnWindows('drives and paths on Windows', windows => {
  /** Wine calls a removable drive "floppy". */
  async function addDrive(drive: string, type: 'hd' | 'floppy', label?: string) {
    const folder = join(windows.prefix, `drive_${drive[0]}`)
    await mkdir(folder)
    if (label) await writeFile(join(folder, '.windows-label'), label)
    await symlink(folder, windows.path(drive))
    await windows.run(['reg', 'add', 'HKLM\\Software\\Wine\\Drives', '/v', drive, '/d', type])
    return folder
  }

  it('runs from the root of a drive, lists a removable one, and reads typed paths as Windows does', async () => {
    await addDrive('d:', 'hd')
    const stick = await addDrive('e:', 'floppy', 'BOX OFFICE')
    const card = await addDrive('f:', 'floppy')
    // Wine reads the types of its drives when it starts.
    await windows.restart()
    const till = await startTill(windows, 'D:\\')
    await till.setUp()
    const { backups } = till.terminal
    // This leaves an empty card reader.
    await rm(card, { recursive: true })
    expect(await backups.drives()).toEqual({
      drives: [{ path: 'E:\\', label: 'BOX OFFICE', freeBytes: expect.any(Number) }],
    })

    const choose = (folder: string) => backups.setFolder({ operationId: newId(), folder })
    await expect(choose('/media/anna/STICK')).rejects.toMatchObject({
      code: 'BAD_PATH',
      data: { problem: 'foreign', system: 'windows' },
    })
    await expect(choose('Q:\\')).rejects.toMatchObject({ code: 'FOLDER_UNWRITABLE' })
    await choose('"E:\\Backups"')
    expect(await readdir(stick)).toContain('Backups')
    await choose('E:')
    for await (const state of await backups.state()) {
      expect(state.folder).toBe('E:\\')
      expect(state.problem).toBeUndefined()
      break
    }
  })

  it('reports that the data folder’s drive is missing', async () => {
    const { stderr } = await windows.run(windows.command('--headless', '--data-dir', 'Q:\\Till'))
    expect(stderr).toMatch(/^The data folder Q:\\Till cannot be used/m)
  })
})
