import { z } from 'zod'

/** The kind of a place in a section. A companion seat refers to the wheelchair space beside it. */
export const seatKind = z.enum(['seat', 'wheelchair', 'companion', 'restricted-view', 'other'])

/** Whether a seat can be offered to anyone. Wheelchair spaces and companion seats are allocated only on request. */
export const isForAnybody = (kind: z.infer<typeof seatKind>) => kind === 'seat' || kind === 'restricted-view'
