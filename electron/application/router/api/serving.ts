import type { ApiKey } from '#shared/api/api-keys'
import type { ApiOutput, ApiInput, OperationName } from '#shared/api/http/index'
import type { ApiAttempt } from '../../../services/api/calls'
import type { Api } from '../../../services/api/service'
import type { Services } from '../../capabilities'

/** Who calls. Only a writing call has an `Attempt`'s fields. */
export interface ApiCall extends ApiAttempt {
  key: ApiKey
}

/** Says what serves these operations. The compiler asks for a method for each. */
export type ApiHandlers<Operations> = (
  services: Services,
  api: Api,
) => {
  [Name in keyof Operations & OperationName]: (
    input: ApiInput<Name>,
    call: ApiCall,
  ) => ApiOutput<Name> | Promise<ApiOutput<Name>>
}
