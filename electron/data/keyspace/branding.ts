import { z } from 'zod'
import { pictureType } from '#shared/branding/branding'
import { aggregate } from './aggregate'
import { formatVersions } from './format-versions'

/** A logo or a production's picture, named after its contents. The setting `branding` says where it is used. */
export const picture = aggregate(
  'picture',
  ['hash'],
  z.looseObject({ type: pictureType, base64: z.string().min(1) }),
  {
    kept: false,
    person: 'nobody',
    secrets: [],
    repeats: [],
    training: 'none',
    comesBack: 'alone',
    since: '0.12.0',
    version: formatVersions.entries,
  },
)
