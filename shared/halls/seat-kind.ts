import { z } from 'zod'

/** The kind of a place in a section. A companion seat refers to the wheelchair space beside it. */
export const seatKind = z.enum(['seat', 'wheelchair', 'companion', 'restricted-view', 'other'])
