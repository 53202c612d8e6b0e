import type { ApiKey } from '#shared/api/api-keys'
import type { ApiInput, ApiOutput, OperationName } from '#shared/api/http/index'
import type { ApiAttempt } from '../../../services/api/calls'
import type { Api } from '../../../services/api/service'
import type { Services } from '../../capabilities'

/** The caller. Only write calls have the `ApiAttempt` fields. */
export interface ApiCall extends ApiAttempt {
  key: ApiKey
}

/** Declares the handlers for these operations. The compiler requires a method for each one. */
export type ApiHandlers<Operations> = (
  services: Services,
  api: Api,
) => {
  [Name in keyof Operations & OperationName]: (
    input: ApiInput<Name>,
    call: ApiCall,
  ) => ApiOutput<Name> | Promise<ApiOutput<Name>>
}
