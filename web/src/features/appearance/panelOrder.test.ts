import { beforeEach, expect, it } from 'vitest'
import { arrangePanels, movePanel, shiftPanel } from './panelOrder.ts'
import { parseStoredLayout, resetLayout, useLayoutStore } from './layoutStore.ts'

const panels = [
  { id: 'nodes', slot: 'left' },
  { id: 'globe', slot: 'centre' },
  { id: 'guests', slot: 'left' },
  { id: 'tasks', slot: 'right' },
] as const

const now = () => arrangePanels(panels, useLayoutStore.getState().columns)

beforeEach(resetLayout)

it('panels that were never moved stand where they were made to be', () => {
  expect(now()).toEqual({ left: ['nodes', 'guests'], centre: ['globe'], right: ['tasks'] })
})

it('a panel is put before another in the other column', () => {
  movePanel(panels, 'guests', 'right', 'tasks')
  expect(now()).toEqual({ left: ['nodes'], centre: ['globe'], right: ['guests', 'tasks'] })
})

it('a panel moves up and down within its column and no further', () => {
  shiftPanel(panels, 'guests', -1)
  expect(now().left).toEqual(['guests', 'nodes'])
  shiftPanel(panels, 'guests', -1)
  expect(now().left).toEqual(['guests', 'nodes'])
  shiftPanel(panels, 'guests', 1)
  expect(now().left).toEqual(['nodes', 'guests'])
  shiftPanel(panels, 'guests', 1)
  expect(now().left).toEqual(['nodes', 'guests'])
})

it('what belongs to the centre stays there', () => {
  movePanel(panels, 'globe', 'left', null)
  movePanel(panels, 'nodes', 'centre', null)
  expect(now()).toEqual({ left: ['guests', 'nodes'], centre: ['globe'], right: ['tasks'] })
})

it('a panel that is new stands where it was made to be, and one that is gone is left out', () => {
  movePanel(panels, 'tasks', 'left', 'nodes')
  const later = [...panels.slice(1), { id: 'terminal', slot: 'right' } as const]
  expect(arrangePanels(later, useLayoutStore.getState().columns)).toEqual({
    left: ['tasks', 'guests'],
    centre: ['globe'],
    right: ['terminal'],
  })
})

it('what another version stored is taken as far as it makes sense', () => {
  const layout = parseStoredLayout({
    mode: 'disco',
    accent: 'cyan',
    collapsed: { nodes: true, tasks: 'yes' },
    columns: 7,
  })
  expect(layout).toMatchObject({
    mode: 'jarvis',
    accent: 'cyan',
    scheme: 'dark',
    collapsed: { nodes: true },
    columns: { left: [], centre: [], right: [] },
  })
  expect(parseStoredLayout(null).mode).toBe('jarvis')
})
