import { z } from 'zod'
import { id } from '../base/ids'
import { reads, writes } from '../contract/procedure'
import { refusing } from '../contract/refusals'
import { signingDeviceKinds } from './signing'

/** `null`: the till signs nothing. */
const device = z.enum(signingDeviceKinds).nullable()

/** The device that signs this till's receipts and Z reports. */
export const signingContract = {
  device: reads('manager').input(z.strictObject({})).output(z.looseObject({ device })),
  /** The device signs from the next receipt on. Earlier signatures stay. */
  setDevice: writes('manager')
    .input(z.strictObject({ operationId: id, device }))
    .output(z.looseObject({}))
    .errors(refusing('EDITED_MEANWHILE')),
}
