import { z } from 'zod'
import { versionPattern } from './versions'

/** The file that `npm run package` writes next to the packages. Tills read it to check for updates. */
export const releaseFileName = 'latest.json'

export const release = z.looseObject({
  version: z.string().regex(versionPattern),
  /** Keyed by platform, such as `linux-x64`. */
  archives: z.record(
    z.string(),
    z.looseObject({ name: z.string().regex(/^\w[\w.-]*$/), sha256: z.string() }),
  ),
})
export type Release = z.infer<typeof release>
