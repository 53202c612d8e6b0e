import { z } from 'zod'

/** The kind of a place in a section. A companion seat names the wheelchair place beside it. */
export const seatKind = z.enum(['seat', 'wheelchair', 'companion', 'restricted-view', 'other'])
