import { createMemoryHistory } from '@tanstack/react-router'
import { cleanup, render, waitFor } from '@testing-library/react'
import { afterEach, expect, it } from 'vitest'
import indexHtml from '../../index.html?raw'
import { App } from './App.tsx'
import { createAppRouter } from './routing/router.tsx'

afterEach(cleanup)

it('starts with the same splash screen as index.html', async () => {
  const router = createAppRouter(createMemoryHistory())
  await router.load()
  const { container } = render(<App router={router} />)
  const html = indexHtml.replace(/>\s+</g, '><')
  const staticSplash = new DOMParser().parseFromString(html, 'text/html').querySelector('#root main')
  expect(staticSplash).not.toBeNull()
  expect(container.querySelector('main')?.isEqualNode(staticSplash)).toBe(true)
})

it('follows Back when it is pressed before the first render', async () => {
  const history = createMemoryHistory({ initialEntries: ['/c/home/guests?sort=id', '/c/home/guest/101'] })
  const router = createAppRouter(history)
  await router.load()
  history.back()
  render(<App router={router} />)
  await waitFor(() => expect(router.state.matches.at(-1)?.pathname).toBe('/c/home/guests'))
  expect(router.state.location.search).toEqual({ sort: 'id' })
})
