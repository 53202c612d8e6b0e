import type { Catalogue } from '../..'

export const clusterText: Catalogue['clusterText'] = {
  navigation: 'Der Cluster',
  pages: {
    health: 'Zustand',
    backups: 'Sicherungen',
    integrity: 'Prüfung',
    maintenance: 'Wartung',
    tills: 'Kassen und Updates',
    access: 'Zugang',
  },
}
