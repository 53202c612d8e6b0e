import type { VersionRow } from '#shared/halls/contract'
import { Tag, type Tone } from '../../ui/chip'
import { hallsText } from '../../ui/text/later'

const tones: Record<VersionRow['state'], Tone> = {
  draft: 'warn',
  published: 'ok',
  retired: 'neutral',
  other: 'neutral',
}

export function VersionTag({ state }: Pick<VersionRow, 'state'>) {
  return <Tag tone={tones[state]}>{hallsText.states[state]}</Tag>
}
