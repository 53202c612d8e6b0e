import type { ApiKey } from '#shared/api/api-keys'
import type { Answer, Asked, OperationName } from '#shared/api/http/index'
import type { Attempt } from '../../../services/api/calls'
import type { Api } from '../../../services/api/service'
import type { Services } from '../../capabilities'

/** Who calls. Only a writing call has an `Attempt`'s fields. */
export interface Call extends Attempt {
  key: ApiKey
}

/** Says what serves these operations. The compiler asks for a method for each. */
export type Serving<Operations> = (
  services: Services,
  api: Api,
) => {
  [Name in keyof Operations & OperationName]: (
    input: Asked<Name>,
    call: Call,
  ) => Answer<Name> | Promise<Answer<Name>>
}
