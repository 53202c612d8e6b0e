import type { AnyContractProcedure, InferSchemaOutput } from '@orpc/contract'
import type { contract } from '.'

type Contract = typeof contract
export type Domain = keyof Contract
export type ProcedureName<D extends Domain> = keyof Contract[D]

type ProcedureSchema<P, Name extends 'inputSchema' | 'outputSchema'> = P extends AnyContractProcedure
  ? InferSchemaOutput<NonNullable<P['~orpc'][Name]>>
  : never

/** A procedure's input after schema validation. */
export type Input<D extends Domain, Name extends ProcedureName<D>> = ProcedureSchema<
  Contract[D][Name],
  'inputSchema'
>

/** A service returns nothing if the contract's output has no fields. */
type ServiceOutput<P, Output = ProcedureSchema<P, 'outputSchema'>> =
  // biome-ignore lint/suspicious/noConfusingVoidType: it is what an async function without a result resolves to.
  Record<string, never> extends Required<Output> ? void : Output

/** A procedure that writes is recognised by its `OUTCOME_UNKNOWN` error. */
type ServiceMethod<P, By> = P extends { '~orpc': { errorMap: { OUTCOME_UNKNOWN: unknown } } }
  ? (by: By, input: ProcedureSchema<P, 'inputSchema'>) => Promise<ServiceOutput<P>>
  : (input: ProcedureSchema<P, 'inputSchema'>) => Promise<ServiceOutput<P>>

/** The methods that implement these procedures, under the same names. Write methods take the caller as their first argument. */
export type Service<
  D extends Domain,
  Names extends ProcedureName<D> = ProcedureName<D>,
  By = { username: string },
> = {
  [Name in Names]: ServiceMethod<Contract[D][Name], By>
}
