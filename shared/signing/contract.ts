import { z } from 'zod'
import { id } from '../base/ids'
import { reads, writes } from '../contract/procedure'
import { refusing } from '../contract/refusals'
import { signingDeviceKinds } from './signing'

/** `null` means that the till does not sign anything. */
const device = z.enum(signingDeviceKinds).nullable()

/** The device that signs this till's receipts and Z reports. */
export const signingContract = {
  device: reads('manager').input(z.strictObject({})).output(z.looseObject({ device })),
  /** The device is used from the next receipt onwards. Earlier signatures are kept. */
  setDevice: writes('manager')
    .input(z.strictObject({ operationId: id, device }))
    .output(z.looseObject({}))
    .errors(refusing('EDITED_MEANWHILE')),
}
