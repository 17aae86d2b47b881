import { expect, it } from 'vitest'
import { sections } from '../src/app/pages/settings/sections.ts'
import { steps } from '../src/app/pages/setup/steps.ts'
import { pages } from '../src/app/routing/pages.ts'
import routes from './support/pageRoutes.json'
import { matchRoute } from './support/routes.ts'

// axe and Lighthouse visit these paths, so a page without a row would never be checked.
const paths = routes.map(({ path }) => path.replaceAll(/[{}]/g, ''))

it('lists every page', () => {
  const listed = new Set(paths.map((path) => matchRoute(path).pageId))
  expect(pages.map(({ id }) => id).filter((id) => !listed.has(id))).toEqual([])
})

it('lists every settings section and setup step', () => {
  const expected = [...sections.map(({ id }) => `/settings/${id}`), ...steps.map(({ id }) => `/setup/${id}`)]
  expect(expected.filter((path) => !paths.includes(path))).toEqual([])
})
