import { counted, seats } from '../format'

/** The editor of a hall's plan. */
export const editorText = {
  plan: 'Plan of the hall',
  noZone: 'No price zone',
  moreProblems: (n: number) => `And ${counted(n, 'more problem')}.`,
  marks: {
    insteadOf: (n: number) => `Instead of ${seats(n)}`,
    held: 'Held back',
    heldFor: (purpose: string) => `Held back: ${purpose}`,
    removable: 'Removable',
    grade: (grade: number) => `Grade ${grade}`,
    door: (door: string) => `Door ${door}`,
  },
}
