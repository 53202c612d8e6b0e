import { usualPackRules } from '#shared/packs/pack'

const tills = ['T01', 'T02'].map(name => ({ terminalId: name, name }))

/** What the gallery answers. */
export const packAnswers = {
  'packs.state': { rules: usualPackRules, tills, windows: [] },
  'packs.blanks': { blanks: [] },
  'packs.offers': { offers: [] },
  'standstill.packs': { packs: [] },
}
