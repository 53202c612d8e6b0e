import { dialog, ipcMain, type OpenDialogOptions } from 'electron'
import { z } from 'zod'
import { platform } from '../../platform/os'
import { windowOf } from './dialogs'
import { isFromOurPage } from './page-origin'

const request = z.object({ kind: z.enum(['folder', 'file']), title: z.string(), current: z.string() })

/** Shows the system's picker for a page's path field (renderer/ui/path-field.tsx). */
export function offerPathPicker(): void {
  ipcMain.handle('ticketcd:pick-path', async (event, asked) => {
    const window = windowOf(event.sender)
    if (!window || !isFromOurPage(event)) return undefined
    const { kind, title, current } = request.parse(asked)
    const start = platform.paths.read(current)
    const options: OpenDialogOptions = {
      title,
      properties: kind === 'file' ? ['openFile'] : ['openDirectory', 'createDirectory'],
      ...('path' in start && { defaultPath: start.path }),
    }
    return (await dialog.showOpenDialog(window, options)).filePaths[0]
  })
}
