import { defineConfig } from '@playwright/test'
import { chromium, fullChromium } from './tests/support/chromium.ts'

const journey = /@journey/
// Without a GPU, decorative animations make the CPU repaint the whole page continuously.
const e2e = { testDir: 'tests/e2e', use: { contextOptions: { reducedMotion: 'reduce' } } } as const

export default defineConfig({
  // These timeouts only catch hangs. Speed is measured in bench/.
  timeout: 240_000,
  expect: { timeout: 60_000 },
  // One more than two cores, so that a test that waits for the cluster leaves no core idle.
  workers: 3,
  forbidOnly: true,
  reporter: 'list',
  use: { viewport: { width: 1440, height: 900 }, launchOptions: chromium },
  projects: [
    // First, because they build the product and take the longest.
    { ...e2e, name: 'package', testDir: 'tests/package', workers: 1 },
    { name: 'newcomer', testDir: 'tests/newcomer', workers: 1 },
    // The main features. A journey needs no program other than Chromium and does not depend on another test.
    { ...e2e, name: 'journeys', grep: journey },
    { ...e2e, name: 'e2e', grepInvert: journey },
    { name: 'shots', testDir: 'tests/screenshots', workers: 1, use: { launchOptions: fullChromium } },
  ],
})
