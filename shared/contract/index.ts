import type { ContractRouterClient } from '@orpc/contract'
import * as domains from './domains'

/** Every procedure that a page can call on its terminal. */
export const contract: typeof domains = { ...domains }

/** A page's typed client. A call rejects only with one of the contract's refusals or a connection error. */
export type TerminalClient = ContractRouterClient<typeof contract>
