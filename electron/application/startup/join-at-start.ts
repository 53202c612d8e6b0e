import { createHash } from 'node:crypto'
import { isRefusal } from '#shared/contract/refusals'
import { readCode } from '#shared/tills/invitation-code'
import { keptIn } from '../../cluster/data-folder'
import { AccessFailure } from '../../cluster/etcd/access/model'
import { openAccess } from './open-access'
import type { AppOptions } from './options'

const markOf = (code: string) =>
  createHash('sha256')
    .update(JSON.stringify(readCode(code)))
    .digest('hex')

export const hasJoinedWith = async (dataDir: string, code: string): Promise<boolean> =>
  (await keptIn(dataDir).joinedWith.read()) === markOf(code)

/** The `--join CODE` flag can stay in a service's command line, because each code is used only once. @throws AccessFailure */
export async function joinAtStart(code: string, options: AppOptions): Promise<void> {
  if (await hasJoinedWith(options.dataDir, code)) return
  const { saved } = await openAccess(options, () => undefined)
    .join(code)
    .catch(async (error: unknown) => {
      const { refusalInEnglish } = await import('#shared/languages/en/refusals/in-english')
      throw isRefusal(error) ? new AccessFailure(refusalInEnglish(error), { cause: error }) : error
    })
  if (!saved)
    throw new AccessFailure(
      'The code is correct, but that venue’s nodes are unreachable. Ask for a new code.',
    )
  await keptIn(options.dataDir).joinedWith.write(markOf(code))
}
