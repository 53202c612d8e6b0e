import { z } from 'zod'

export const brandingRefusals = {
  PICTURE_UNUSABLE: {
    status: 422,
    data: z.looseObject({ why: z.enum(['wrong-type', 'too-large', 'damaged']) }),
  },
} as const
