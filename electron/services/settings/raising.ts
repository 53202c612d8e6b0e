import { Refusal } from '#shared/contract/refusals'
import type { Actor } from '../../terminal/audit-log'
import type { SettingsService } from './service'

/** Guards a step that older tills would misread. It throws the Refusal `HOUSE_NOT_RAISED` until new features are enabled. */
export const onceSwitchedOn =
  <By extends Actor, Step, Done>(
    settings: SettingsService,
    act: (by: By, step: Step) => Promise<Done>,
    format: 'changes' | 'entries' = 'changes',
  ) =>
  async (by: By, step: Step) => {
    if (!(await settings.raiseFor(by, format))) throw new Refusal('HOUSE_NOT_RAISED', {})
    return act(by, step)
  }
