export const clusterText = {
  navigation: 'Cluster pages',
  pages: {
    health: 'Health',
    backups: 'Backups',
    integrity: 'Integrity check',
    maintenance: 'Maintenance',
    tills: 'Tills and updates',
    access: 'Cluster connection',
  },
}
