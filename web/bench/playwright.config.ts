import { defineConfig } from '@playwright/test'

// Timed browser benchmarks. Run them with `bench/run.sh --only browser`, which builds the release binaries first.
export default defineConfig({
  testDir: '.',
  outputDir: '../test-results/bench',
  timeout: 120_000,
  expect: { timeout: 20_000 },
  // Parallel workers would distort each other's timings.
  workers: 1,
  forbidOnly: true,
  reporter: [['list'], ['./figure-reporter.ts']],
  use: {
    viewport: { width: 1440, height: 900 },
    launchOptions: {
      executablePath: process.env.CHROMIUM ?? '/usr/bin/chromium',
      args: [
        '--no-sandbox',
        '--disable-gpu',
        '--disable-background-networking',
        '--no-first-run',
        '--disable-sync',
        '--disable-component-update',
      ],
    },
  },
})
