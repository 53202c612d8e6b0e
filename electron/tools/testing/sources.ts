import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'

const project = join(import.meta.dirname, '../../..')

/** The product's source files in a folder. */
export const sourcesIn = (folder: string) =>
  readdirSync(join(project, folder), { recursive: true, encoding: 'utf8' })
    .filter(file => /\.tsx?$/.test(file) && !/\.test\.|\bgallery\.ts$|^(testing|gallery|tools)\b/.test(file))
    .map(file => ({
      file,
      text: readFileSync(join(project, folder, file), 'utf8'),
    }))
