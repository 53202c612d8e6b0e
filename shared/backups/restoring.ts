import { z } from 'zod'
import { id } from '../base/ids'
import { message } from '../base/message'
import { instant } from '../events/event'
import { backupProblem } from './backups'
import { backup } from './contract'

/** A file that may be a backup. If no till named it, `takenAt` is the file's time. */
export const backupFile = backup.partial({ terminalId: true, ownerId: true })
export type BackupFile = z.infer<typeof backupFile>

/** What a backup can lack, in the order in which it is shown. */
export const lackedKind = z.enum([
  'orders',
  'steps',
  'z-reports',
  'shifts',
  'movements',
  'settlements',
  'customers',
  'erasures',
  'keys',
  'events',
  'other',
])
export type LackedKind = z.infer<typeof lackedKind>

const lacked = z.looseObject({
  kind: lackedKind,
  count: z.number(),
  /** How many of them this till's journals bring back. */
  back: z.number(),
  /** What customers paid, less what they got back, in minor units by currency. */
  money: z.record(z.string(), z.number()),
})
export type Lacked = z.infer<typeof lacked>

/** What a restore of one backup would do. */
export const restorePreview = z.looseObject({
  houseName: z.string().optional(),
  /** The last thing that anybody did before the backup. */
  lastAt: instant.optional(),
  orders: z.number(),
  violations: z.number(),
  /** The venue that this till has now, if the backup is of another one. */
  replaces: z.looseObject({ houseName: z.string().optional() }).optional(),
  /** Below level 5, only sales come back. */
  comesBack: z.enum(['changes', 'sales']),
  /** Who knows `lacks`: the running venue, only this computer's journals, or nobody here. */
  knownFrom: z.enum(['house', 'journal', 'nothing']),
  lacks: z.array(lacked),
  /** The backup has changes that the running venue lacks, because that came from an older one. */
  hasMore: z.boolean().optional(),
  /** The baskets that were put aside since. None comes back. Known only while the venue runs. */
  aside: z.array(z.looseObject({ customerName: z.string(), tickets: z.number() })).optional(),
  /** The venue's other tills. `isOn` is known only while the venue runs. */
  tills: z.array(z.looseObject({ terminalId: id, name: z.string(), isOn: z.boolean().optional() })),
})
export type RestorePreview = z.infer<typeof restorePreview>

export const restoreStep = z.enum(['checking', 'saving', 'preparing', 'replacing', 'returning'])

export const restoreProgress = z.discriminatedUnion('is', [
  z.looseObject({ is: z.literal('running'), step: restoreStep }),
  z.looseObject({ is: z.literal('failed'), reason: backupProblem, detail: message }),
  z.looseObject({
    is: z.literal('done'),
    cameBack: z.number(),
    toDecide: z.number(),
    /** The names of the tills that have not compared their journals yet. */
    awaited: z.array(z.string()),
    /** How many emails may have gone out, and wait in the outbox for a person's decision. */
    uncertainMail: z.number().optional(),
  }),
])
export type RestoreProgress = z.infer<typeof restoreProgress>
