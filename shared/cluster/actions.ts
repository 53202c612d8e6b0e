import { z } from 'zod'
import { named, number, text } from '../base/action-fields'

/** Also includes the task's own fields. */
const task = z.looseObject({ task: text, since: text.optional(), outcome: text, pauseMs: number.optional() })

export const clusterActions = {
  'cluster-make-room': task,
  'cluster-compact': task,
  'cluster-defragment': task,
  'cluster-disarm': task,
  'cluster-move-leader': task,
  'cluster-drill': task,
  'cluster-stop': task,
  'cluster-start': task,
  'cluster-replace': task,
  'cluster-resize': task,
  'cluster-add-member': task,
  'cluster-remove-member': task,
  'cluster-restored': named.extend({ revision: number, takenAt: text, aside: text.nullable() }),
  /** Also holds the results of the backup's check. */
  'stick-written': z.looseObject({ folder: text }),
  'backup-made': z.looseObject({ name: text, folder: text, bytes: number }),
  'conflict-settled': z.object({ topic: text }),
  'lost-sale-booked': z.object({ number: text }),
  'lost-sale-settled': z.object({ number: text }),
  'numbers-skipped': z.object({ lastOrder: number, lastReceipt: number, lastInvoice: number }),
}
