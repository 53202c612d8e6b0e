import { win32 } from 'node:path'
import type { Paths } from '../model'

const onDrive = /^[a-z]:[\\/]/i
const onShare = /^[\\/]{2}[^\\/]+[\\/]+[^\\/]/

export const paths: Paths = {
  read(text) {
    // Windows reads `E:` as the current folder on that drive, but users mean its root.
    if (/^[a-z]:$/i.test(text)) return { path: `${text}\\` }
    if (onDrive.test(text) || onShare.test(text)) return { path: win32.normalize(text) }
    // Windows would look for `/media/stick` on the current drive.
    return { problem: /^\/(?!\/)/.test(text) ? 'foreign' : 'relative' }
  },
}
