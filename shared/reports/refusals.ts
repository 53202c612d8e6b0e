import { z } from 'zod'
import { message } from '../base/message'
import { none } from '../base/refusal-data'

/** Refusals related to the reporting copy. */
export const reportRefusals = {
  /** The reporting copy is being built or cannot be built. Its state has the details. */
  REPORTS_NOT_READY: { status: 503, data: none },
  /** A month can be closed only after its last business day. */
  MONTH_NOT_OVER: { status: 409, data: none },
  /** An SQL query was refused, stopped or invalid. */
  QUERY_FAILED: { status: 400, data: z.looseObject({ detail: message }) },
} as const
