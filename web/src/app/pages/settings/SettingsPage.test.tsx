import { screen } from '@testing-library/react'
import { expect, it } from 'vitest'
import { mockFetch } from '../../../../tests/support/mockFetch.ts'
import { renderWithProviders } from '../../../../tests/support/render.tsx'
import { type AccountRole, useSessionStore } from '../../../features/auth/store.ts'
import SettingsPage from './SettingsPage.tsx'
import { getRelatedLinks, getSectionPath, groupSections } from './sectionGroups.ts'
import { sections } from './sections.ts'

const getPaths = (role: AccountRole, isScoped = false) => [
  ...groupSections(role, isScoped).flat().map(getSectionPath),
  ...getRelatedLinks(role, isScoped).map(({ path }) => path),
]

it('has twelve pages, and lists every section and related page exactly once for an administrator', () => {
  const expected = [...sections.map(getSectionPath), '/manual', '/tools', '/spend', '/docs', '/setup']
  expect(expected).toContain('/settings/notifications')
  expect(getPaths('admin').toSorted()).toEqual(expected.toSorted())
  expect(groupSections('admin')).toHaveLength(12)
})

it('hides restricted sections and empty pages', () => {
  expect(groupSections('viewer').map(([first]) => first?.title)).toEqual([
    'Account',
    'Appearance',
    'Monitoring',
    'Memory',
    'Voice',
    'About',
  ])
  expect(getPaths('viewer')).not.toContain('/spend')
  expect(getPaths('operator', true)).not.toContain('/settings/monitoring')
})

it('opens the page that holds a section', () => {
  mockFetch({})
  useSessionStore.setState({ role: 'admin' })
  renderWithProviders(<SettingsPage cluster="" params={{ section: 'ssh' }} />)
  expect(screen.getByRole('heading', { level: 1 }).textContent).toBe('Clusters')
  expect(screen.getByRole('heading', { level: 2, name: 'SSH' })).toBeTruthy()
  expect(screen.getByRole('link', { name: /^Clusters/ }).getAttribute('aria-current')).toBe('page')
})

it.each([
  ['users', 'Access denied'],
  ['unknown', 'Section not found'],
])('shows a viewer who opens the section %s the message "%s"', (section, message) => {
  useSessionStore.setState({ role: 'viewer' })
  renderWithProviders(<SettingsPage cluster="" params={{ section }} />)
  expect(screen.getByText(message)).toBeTruthy()
})
