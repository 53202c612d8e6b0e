import type { z } from 'zod'
import { accountRefusals } from '../accounts/refusals'
import { audienceRefusals } from '../audience/refusals'
import { callRefusals } from '../base/refusals'
import { brandingRefusals } from '../branding/refusals'
import { clusterRefusals } from '../cluster/refusals'
import { codeRefusals } from '../codes/refusals'
import { computersRefusals } from '../computers/refusals'
import { customerRefusals } from '../customers/refusals'
import { drawerRefusals } from '../drawers/refusals'
import { eventRefusals } from '../events/refusals'
import { hallRefusals } from '../halls/refusals'
import { orderRefusals } from '../orders/refusals'
import { paperRefusals } from '../paper/refusals'
import { reportRefusals } from '../reports/refusals'
import { seasonRefusals } from '../seasons/refusals'
import { sellingRefusals } from '../selling/refusals'
import { shopRefusals } from '../shop/refusals'
import { stripeRefusals } from '../stripe/refusals'
import { accessRefusals } from '../users/refusals'
import { waitingRefusals } from '../waiting/refusals'

export { type BasketEnd, basketEnd, type PlacesLeft, type TakenPlace } from '../base/refusal-data'

/**
 * Every refusal in the application. The list is exhaustive: each procedure declares the refusals it may return, the page
 * has a message for each, and any other error is a bug. `status` is the matching HTTP status.
 */
export const refusals = {
  ...accessRefusals,
  ...accountRefusals,
  ...audienceRefusals,
  ...brandingRefusals,
  ...callRefusals,
  ...clusterRefusals,
  ...computersRefusals,
  ...codeRefusals,
  ...drawerRefusals,
  ...eventRefusals,
  ...hallRefusals,
  ...orderRefusals,
  ...paperRefusals,
  ...customerRefusals,
  ...reportRefusals,
  ...sellingRefusals,
  ...waitingRefusals,
  ...seasonRefusals,
  ...stripeRefusals,
  ...shopRefusals,
}

export type RefusalCode = keyof typeof refusals
export type RefusalData<C extends RefusalCode> = z.infer<(typeof refusals)[C]['data']>

/** The only way for a service to refuse; the router passes code and data on unchanged. */
export class Refusal<C extends RefusalCode = RefusalCode> extends Error {
  override readonly name = 'Refusal'
  constructor(
    readonly code: C,
    readonly data: RefusalData<C>,
    options?: ErrorOptions,
  ) {
    super(code, options)
  }
}

/** Whether `error` is a refusal, optionally with the given code. */
export function isRefusal<C extends RefusalCode>(error: unknown, code?: C): error is Refusal<C> {
  return error instanceof Refusal && (code === undefined || error.code === code)
}

/** A named type, so that a contract's declaration does not expand every refusal for each procedure. */
export type Refusing<C extends RefusalCode> = { [Code in C]: (typeof refusals)[Code] }

/** Builds a contract's error map from the refusals named in `codes`. */
export function refusing<const C extends RefusalCode>(...codes: C[]): Refusing<C> {
  return Object.fromEntries(codes.map(code => [code, refusals[code]])) as Refusing<C>
}
