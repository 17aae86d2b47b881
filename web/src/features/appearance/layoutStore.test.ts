import { expect, it } from 'vitest'
import { parseStoredLayout, useLayoutStore } from './layoutStore.ts'

it('replaces unknown stored values with the defaults', () => {
  expect(parseStoredLayout({ mode: 'disco', accent: 'purple', columns: 7 })).toMatchObject({
    mode: 'jarvis',
    accent: 'purple',
    scheme: 'dark',
  })
  expect(parseStoredLayout(null).mode).toBe('jarvis')
})

it.each([1, 2])('loads settings of version %s that include a panel layout', async (version) => {
  const settings = { mode: 'ops', accent: 'green', scheme: 'light', density: 'compact', keys: false }
  const state = {
    ...settings,
    collapsed: { nodes: true },
    columns: { left: ['guests'], centre: [], right: [] },
  }
  localStorage.setItem('jarvis-layout', JSON.stringify({ version, state }))
  await useLayoutStore.persist.rehydrate()
  expect(useLayoutStore.getState()).toEqual(settings)
})
