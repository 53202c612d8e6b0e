import type { Worded } from '../base/message'
import type { RefusalCode, RefusalData } from '../contract/refusals'

/** What happened, and what the user can do next. */
export interface Sentence {
  what: string
  next: string
}

/** A sentence for each of these refusals. */
export type RefusalTexts<Refusals> = {
  [C in keyof Refusals & RefusalCode]: (data: Worded<RefusalData<C>>) => Sentence
}
