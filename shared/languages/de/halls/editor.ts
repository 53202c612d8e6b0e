import type { Catalogue } from '../..'
import { counted } from '../format'

export const editorText: Catalogue['editorText'] = {
  plan: 'Plan des Saals',
  noZone: 'Keine Preiszone',
  moreProblems: n => `Dazu ${counted(n, 'weiteres Problem', 'weitere Probleme')}.`,
  marks: {
    insteadOf: n => `Anstelle von ${counted(n, 'Platz', 'Plätzen')}`,
    held: 'Gesperrt',
    heldFor: purpose => `Gesperrt: ${purpose}`,
    removable: 'Ausbaubar',
    grade: grade => `Güte ${grade}`,
    door: door => `Tür ${door}`,
  },
}
