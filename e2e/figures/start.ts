import type { Figure, Setting } from '../../electron/tools/bench/harness'
import { temporaryDataDir } from '../drivers/till'
import { startPlainDesktop } from './plain-desktop'

/** Starts the demo in an empty folder, and again once the folder is filled. */
export async function measureStart({ checkout }: Setting): Promise<Figure[]> {
  const { dataDir, remove } = await temporaryDataDir()
  try {
    return [
      { what: 'the first start, with filling', seen: await secondsToSignIn(checkout, dataDir), unit: 's' },
      {
        what: 'from the start of a filled demo to the sign-in',
        seen: await secondsToSignIn(checkout, dataDir),
        unit: 's',
      },
    ]
  } finally {
    await remove()
  }
}

async function secondsToSignIn(checkout: string, dataDir: string): Promise<number> {
  await using desktop = await startPlainDesktop(checkout, dataDir)
  // Let the till finish starting and write its caches, as it would while a user looks at the screen.
  await desktop.page.waitForTimeout(3_000)
  return desktop.startMs / 1_000
}
