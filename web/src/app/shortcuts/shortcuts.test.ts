import { afterEach, beforeEach, expect, it } from 'vitest'
import { buildClusterView } from '../../../tests/support/clusterFixtures.ts'
import { useLayoutStore } from '../../features/appearance/layoutStore.ts'
import { clusterFromView } from '../../features/clusters/clusterState.ts'
import { setCluster, useClusterStore } from '../../features/clusters/store.ts'
import { navigate, usePathname } from '../../lib/routing/navigation.ts'
import { useOverlayStore } from '../overlayStore.ts'
import { handleShortcut } from './handleShortcut.ts'
import { shortcuts } from './shortcuts.ts'

const press = (key: string, init: KeyboardEventInit = {}, target: HTMLElement = document.body) => {
  const event = new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true, ...init })
  target.addEventListener('keydown', handleShortcut, { once: true })
  target.dispatchEvent(event)
}
const path = () => usePathname.getState().path

beforeEach(() => {
  useClusterStore.setState({ clusters: {} })
  for (const key of ['east', 'west']) {
    setCluster(clusterFromView(buildClusterView(key, []), 1))
  }
  useOverlayStore.setState({ open: null, typed: '' })
  navigate('/c/east')
})

afterEach(() => {
  useLayoutStore.setState({ keys: true })
  document.body.replaceChildren()
})

it('cycles through the clusters with the bracket keys', () => {
  press(']')
  expect(path()).toBe('/c/west')
  press(']')
  expect(path()).toBe('/c/east')
  press('[')
  expect(path()).toBe('/c/west')
})

it('opens a page of the current cluster with g and a letter', () => {
  press('g')
  press('f')
  expect(path()).toBe('/c/east/activity')
  press('g')
  press('o')
  expect(path()).toBe('/c/east')
})

it('ignores a letter that does not follow g', () => {
  press('g')
  press('q')
  press('f')
  expect(path()).toBe('/c/east')
})

it('handles only Ctrl+K while the user is typing', () => {
  const field = document.body.appendChild(document.createElement('input'))
  press('?', {}, field)
  expect(useOverlayStore.getState().open).toBeNull()
  press('k', { ctrlKey: true }, field)
  expect(useOverlayStore.getState().open).toBe('palette')
})

it('handles only Ctrl+K when single-key shortcuts are off', () => {
  useLayoutStore.setState({ keys: false })
  press('?')
  expect(useOverlayStore.getState().open).toBeNull()
  press('K', { metaKey: true })
  expect(useOverlayStore.getState().open).toBe('palette')
})

it('ignores shortcuts while a dialog is open, but not while it loads', () => {
  useOverlayStore.setState({ open: 'shortcuts' })
  press(']')
  expect(path()).toBe('/c/west')
  const dialog = document.body.appendChild(document.createElement('div'))
  dialog.setAttribute('role', 'dialog')
  dialog.setAttribute('aria-modal', 'true')
  press(']')
  expect(path()).toBe('/c/west')
})

it('buffers text that is typed while the palette loads', () => {
  const field = document.body.appendChild(document.createElement('input'))
  press('k', { ctrlKey: true }, field)
  for (const key of ['g', 'f', ']', 'x', 'Backspace', 'Shift', '?']) {
    press(key, {}, field)
  }
  expect(useOverlayStore.getState()).toEqual({ open: 'palette', typed: 'gf]?' })
  expect(path()).toBe('/c/east')
  press('Escape')
  expect(useOverlayStore.getState()).toEqual({ open: null, typed: '' })
})

it('assigns each key sequence once', () => {
  const keys = shortcuts.map((shortcut) => shortcut.keys)
  expect(new Set(keys).size).toBe(keys.length)
})

it('moves between table rows and opens the menu of the focused row', () => {
  const row = (name: string) =>
    `<tr><th><a href="#${name}">${name}</a></th><td><button aria-haspopup="menu"></button></td></tr>`
  document.body.innerHTML = `<table><tbody>${row('web')}<tr><th>Group</th></tr>${row('db')}</tbody></table>`
  const clicked: number[] = []
  for (const [index, button] of [...document.querySelectorAll('button')].entries()) {
    button.addEventListener('click', () => clicked.push(index))
  }
  press('a')
  document.querySelector('a')?.focus()
  press('ArrowDown')
  expect(document.activeElement?.textContent).toBe('db')
  press('a')
  expect(clicked).toEqual([1])
})
