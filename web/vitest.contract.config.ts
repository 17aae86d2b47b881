import { defineConfig } from 'vitest/config'

/** The contract suite: Jarvis's tools against a cluster, judged by Proxmox's own state. */
export default defineConfig({
  test: {
    include: ['tests/cluster/*.contract.ts'],
    globalSetup: 'tests/cluster/support/globalSetup.ts',
    // One test at a time, so that no test sees the changes of another in progress.
    fileParallelism: false,
    // These timeouts only catch hangs. Proxmox's lists lag by up to ten seconds, and Jarvis polls them.
    testTimeout: 1_200_000,
    hookTimeout: 1_200_000,
    teardownTimeout: 600_000,
    expect: { poll: { timeout: 120_000, interval: 500 } },
  },
})
