import { z } from 'zod'
import { id } from '../base/ids'
import { mailAddress } from '../base/mail-address'
import { reads, writes } from '../contract/procedure'
import { refusing } from '../contract/refusals'
import { branding, brandingTexts, pictureHash } from './branding'
import { uploadLimits } from './picture-file'

/** An empty field is left out. The website becomes a link, so no other scheme is accepted. */
export const typedBrandingTexts = brandingTexts
  .extend({
    email: mailAddress.optional(),
    website: z
      .url({ protocol: /^https?$/, hostname: /\./ })
      .max(200)
      .optional(),
  })
  .strict()

/** A JPEG or PNG file, or `null` to remove the picture. */
const base64 = z
  .base64()
  .max((uploadLimits.bytes * 4) / 3)
  .nullable()

/** A stored picture as a `data:` URL, which is absent if the venue no longer uses it. */
export const pictureRequest = z.strictObject({ hash: pictureHash })
export const pictureAnswer = z.object({ url: z.string().optional() })

const edits = writes('manager').output(branding).errors(refusing('EDITED_MEANWHILE'))

export const brandingContract = {
  read: reads('cashier').output(branding),
  picture: reads('cashier').input(pictureRequest).output(pictureAnswer),
  /** Changes only the fields in which `wanted` differs from `seen`. */
  setTexts: edits.input(z.strictObject({ seen: brandingTexts, wanted: typedBrandingTexts })),
  setLogo: edits.input(z.strictObject({ base64 })).errors(refusing('PICTURE_UNUSABLE')),
  setPicture: edits
    .input(z.strictObject({ productionId: id, base64 }))
    .errors(refusing('PICTURE_UNUSABLE', 'NOT_FOUND')),
}
