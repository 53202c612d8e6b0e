import type { ContractRouterClient } from '@orpc/contract'
import * as domains from './domains'

/** Everything a page may ask of its terminal. */
export const contract: typeof domains = { ...domains }

/** The typed client a page holds; every call rejects with a refusal of the contract or with a broken connection. */
export type TerminalClient = ContractRouterClient<typeof contract>
