import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'

const SOURCES = join(import.meta.dirname, '../src')

/** What is laid out in the window itself: the shell, its bars and overlays, and the screens without a shell. */
const FOLLOWS_WINDOW = [
  'app/boot/',
  'app/palette/',
  'app/shell/',
  'components/overlays/',
  'features/activity/tray/',
  'features/approvals/approvals.css',
  'features/chat/AssistantDrawer.tsx',
  'features/chat/assistant-drawer.css',
  'features/terminal/terminal-dock.css',
  'features/wall/',
  'hooks/useIsPhone.ts',
]

/** The size of touch targets depends on the device, so a query may name the pointer and the window's width. */
const WINDOW_QUERY = /@media(?![^{]*pointer:)[^{]*width|\buseIsPhone\b/

it('lays out the content of pages and dialogs by the width of its container', () => {
  const files = readdirSync(SOURCES, { recursive: true, encoding: 'utf8' })
    .filter((file) => /\.(css|tsx?)$/.test(file) && !FOLLOWS_WINDOW.some((path) => file.startsWith(path)))
    .filter((file) => WINDOW_QUERY.test(readFileSync(join(SOURCES, file), 'utf8')))

  expect(files, 'Use @container or useIsNarrowPage').toEqual([])
})
