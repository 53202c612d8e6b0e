import type { ElectronApplication, JSHandle, Page } from '@playwright/test'

type MainProcessCallback<Subject, Argument, Result> = (
  subject: Subject,
  argument: Argument,
) => Result | Promise<Result>

/**
 * Playwright's `evaluate` interrupts a busy main process, and V8 may then garbage-collect the result before it is sent.
 * Deferring the work to the next turn of the event loop keeps the result alive.
 */
function atNextTurn(work: MainProcessCallback<never, never, unknown>) {
  const source = `return new Promise(setImmediate).then(() => (${work})(...given))`
  return new Function('...given', source) as (...given: unknown[]) => never
}

/** Runs `work` in Electron's main process. As with `evaluate`, the function can access only its arguments. */
export const inMain = <Result, Argument = undefined>(
  app: ElectronApplication,
  work: MainProcessCallback<typeof import('electron'), Argument, Result>,
  argument?: Argument,
): Promise<Result> => app.evaluate(atNextTurn(work), argument)

/** A handle to a value in the main process. Calling it runs `work` on that value. */
export type MainProcessHandle<Subject> = <Result, Argument = undefined>(
  work: MainProcessCallback<Subject, Argument, Result>,
  argument?: Argument,
) => Promise<Result>

/** Runs `make` in the main process, and keeps its result there. */
export async function keptInMain<Subject, Argument = undefined>(
  app: ElectronApplication,
  make: MainProcessCallback<typeof import('electron'), Argument, Subject>,
  argument?: Argument,
): Promise<MainProcessHandle<Subject>> {
  const handle: JSHandle = await app.evaluateHandle(atNextTurn(make), argument)
  return (work, argument) => handle.evaluate(atNextTurn(work), argument)
}

/** The window that shows `page`. */
export async function windowOf(
  app: ElectronApplication,
  page: Page,
): Promise<MainProcessHandle<Electron.BrowserWindow>> {
  const session = await app.context().newCDPSession(page)
  const { targetInfo } = await session.send('Target.getTargetInfo')
  await session.detach()
  return keptInMain(
    app,
    ({ BrowserWindow, webContents }, targetId) => {
      const contents = webContents.fromDevToolsTargetId(targetId)
      const window = contents && BrowserWindow.fromWebContents(contents)
      if (!window) throw new Error('No window shows this page')
      return window
    },
    targetInfo.targetId,
  )
}
