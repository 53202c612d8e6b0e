import { createImports, type Imports } from '../../../../services/imports/lists/service'
import type { ClusterAccessOptions } from '../../cluster-access'
import { withReplica } from '../with-replica'

/** Runs `work` with the imports service, as a till does. @throws CommandFailure instead of a refusal */
export const withImports = <T>(
  access: ClusterAccessOptions,
  work: (imports: Imports) => Promise<T>,
): Promise<T> => withReplica(access, parts => work(createImports(parts)))
