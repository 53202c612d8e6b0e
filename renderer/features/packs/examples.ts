import { usualPackRules } from '#shared/packs/pack'

const tills = ['T01', 'T02'].map(name => ({ terminalId: name, name }))

/** The gallery's canned responses. */
export const packAnswers = {
  'packs.state': { rules: usualPackRules, tills, windows: [] },
  'packs.blanks': { blanks: [] },
  'packs.offers': { offers: [] },
  'standstill.packs': { packs: [] },
}
