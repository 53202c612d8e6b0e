/**
 * The lowest patch release of each etcd minor version that isolates users correctly. In older releases, a user with read
 * access to one key can watch all keys after it (GHSA-xg4h-6gfc-h4m8).
 */
export const floorsWithUsers = ['3.5.33', '3.6.14', '3.7.1']
