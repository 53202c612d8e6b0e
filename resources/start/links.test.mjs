import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, it } from 'vitest'
import { root } from './project.mjs'

const pages = [
  ...readdirSync(root).filter(name => name.endsWith('.md')),
  ...readdirSync(join(root, 'docs'), { recursive: true })
    .filter(name => name.endsWith('.md'))
    .map(name => join('docs', name)),
]
const read = page => readFileSync(join(root, page), 'utf8')

/** Returns a heading's URL anchor. */
const anchorOf = heading =>
  heading
    .toLowerCase()
    .replace(/[^\p{L}\p{N} _-]/gu, '')
    .replaceAll(' ', '-')

it.each(pages)('every project-internal link in %s resolves', page => {
  const links = [...read(page).matchAll(/\]\((?!https?:)([^)\s]+)\)/g)].map(([, link]) => link)
  const lost = links.filter(link => {
    const [path, anchor] = link.split('#')
    const target = path ? join(dirname(page), path) : page
    if (!existsSync(join(root, target))) return true
    const headings = anchor ? [...read(target).matchAll(/^#+ (.*)$/gm)] : []
    return anchor !== undefined && !headings.some(([, heading]) => anchorOf(heading) === anchor)
  })
  expect(lost).toEqual([])
})

it('links to source files only from the developer pages', () => {
  const forUsers = pages.filter(page => /^docs.(counter|office|operating|reference)/.test(page))
  expect(forUsers.length).toBeGreaterThan(20)
  expect(forUsers.filter(page => /\]\([^)]*\.(tsx?|mjs)\)/.test(read(page)))).toEqual([])
})

it('lists every page in the index', () => {
  const index = read('docs/README.md')
  const inFolders = pages
    .map(page => page.replaceAll('\\', '/').split('/').slice(1))
    .filter(parts => parts.length === 2)
  expect(inFolders.map(parts => parts.join('/')).filter(page => !index.includes(`(${page})`))).toEqual([])
})
