import type { Refusal } from '../../../contract/refusals'
import type { Sentence } from '../../sentence'
import { refusalText } from './index'

/** A refusal as the command line prints it. */
export function refusalInEnglish({ code, data }: Refusal): string {
  const { what, next } = (refusalText[code] as (data: unknown) => Sentence)(data)
  return `${what} ${next}`
}
