import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, it } from 'vitest'
import { root } from './project.mjs'

const pages = [
  ...readdirSync(root).filter(name => name.endsWith('.md')),
  ...readdirSync(join(root, 'docs')).map(name => `docs/${name}`),
]
const read = page => readFileSync(join(root, page), 'utf8')

/** Returns a heading's URL anchor. */
const anchorOf = heading =>
  heading
    .toLowerCase()
    .replace(/[^\p{L}\p{N} _-]/gu, '')
    .replaceAll(' ', '-')

it.each(pages)('every link of %s into the project leads somewhere', page => {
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
