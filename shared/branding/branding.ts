import { z } from 'zod'
import { id } from '../base/ids'

/** A stored picture is named after the hash of its contents. */
export const pictureHash = z.string().regex(/^[0-9a-f]{32}$/)

/** A production's picture: 1200 by 630 pixels, and a thumbnail. */
export const productionPicture = z.object({ large: pictureHash, small: pictureHash })

/** How customers reach the venue. */
export const venueContact = z.object({
  phone: z.string().max(40).optional(),
  email: z.string().max(254).optional(),
  website: z.string().max(200).optional(),
  hours: z.string().max(400).optional(),
})

export const legalPage = z.enum(['terms', 'privacy'])
export type LegalPage = z.infer<typeof legalPage>

export const brandingTexts = venueContact.extend({
  terms: z.string().max(30_000).optional(),
  privacy: z.string().max(30_000).optional(),
})
export type BrandingTexts = z.infer<typeof brandingTexts>

/** What makes pages, emails and tickets look like the venue's own. Its name and colour are in the venue's settings. */
export const branding = brandingTexts.extend({
  logo: pictureHash.optional(),
  /** By production. */
  pictures: z.record(id, productionPicture).optional(),
})
export type Branding = z.infer<typeof branding>

export const pictureType = z.enum(['image/jpeg', 'image/png'])

/** The hashes of all the pictures that are in use. */
export const picturesIn = ({ logo, pictures = {} }: Branding = {}): Set<string> =>
  new Set([...(logo ? [logo] : []), ...Object.values(pictures).flatMap(({ large, small }) => [large, small])])
