import { describe, expect, it } from 'vitest'
import { releases } from './release-archive'
import { compareVersions, keepsUsersApart, meetsFloor } from './versions'

describe('the minimum version', () => {
  it.each(['3.5.30', '3.5.31', '3.6.11', '3.7.0', '4.0.0', '3.5.30+ds1'])('accepts %s', version => {
    expect(meetsFloor(version)).toBe(true)
  })

  it.each(['3.4.23', '3.4.99', '3.5.29', '3.5.0', '3.6.0', '3.6.10', '2.3.8', 'unknown'])(
    'rejects %s',
    version => {
      expect(meetsFloor(version)).toBe(false)
    },
  )

  it('orders versions as numbers, not as text', () => {
    const versions = ['3.10.0', '3.5.9', '3.5.30', 'unknown', '3.6.2']
    expect(versions.sort(compareVersions)).toEqual(['unknown', '3.5.9', '3.5.30', '3.6.2', '3.10.0'])
  })
})

describe('the minimum version for a cluster with users', () => {
  it.each(['3.5.33', '3.5.40', '3.6.14', '3.7.1', '3.8.0'])('accepts %s', version => {
    expect(keepsUsersApart(version)).toBe(true)
  })

  it.each(['3.4.45', '3.5.30', '3.5.32', '3.6.11', '3.6.13', '3.7.0'])('rejects %s', version => {
    expect(keepsUsersApart(version)).toBe(false)
  })

  it.each(Object.entries(releases))('is met by the release that is downloaded for %s', (_, release) => {
    expect(keepsUsersApart(release.version)).toBe(true)
  })
})
