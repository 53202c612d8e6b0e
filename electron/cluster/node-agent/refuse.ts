import type { ComputersReason } from '#shared/computers/refusals'
import { Refusal } from '#shared/contract/refusals'

export const refused = (reason: ComputersReason, detail = '') =>
  new Refusal('COMPUTERS_REFUSED', { reason, detail })
