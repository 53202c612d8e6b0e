import type { Catalogue } from '../..'

export const keptOutText: Catalogue['keptOutText'] = {
  title: 'Diese Kasse erreicht die Daten des Hauses nicht',
  since: at => `Seit ${at}. Sie versucht es weiter und fährt von selbst fort.`,
  nodes: 'Was nicht stimmt',
  code: 'Mit neuem Code verbinden',
  inviter: {
    title: 'Hat der andere Computer eine neue Adresse?',
    host: 'Seine Adresse oder sein Name',
    hint: 'Sie steht dort unter Cluster → Kassen. Ein neuer Code ist nicht nötig.',
    wrong: 'Etwa 10.0.0.7 oder foyer.local.',
    submit: 'Verbinden',
  },
}
