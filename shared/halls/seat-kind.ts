import { z } from 'zod'

export const seatKinds = ['seat', 'wheelchair', 'companion', 'restricted-view', 'other'] as const

/** The kind of a place in a section. A companion seat refers to the wheelchair space beside it. */
export const seatKind = z.enum(seatKinds)

/** Whether a seat can be offered to anyone. Wheelchair spaces and companion seats are allocated only on request. */
export const isForAnybody = (kind: z.infer<typeof seatKind>) => kind === 'seat' || kind === 'restricted-view'
