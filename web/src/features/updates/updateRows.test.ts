import { expect, it } from 'vitest'
import { buildClusterView, buildNode } from '../../../tests/support/clusterFixtures.ts'
import { clusterFromView } from '../clusters/clusterState.ts'
import { createNodeRow, getUpdateState } from './updateRows.ts'

it.each([
  [null, 'current'],
  ['No Proxmox VE repository is enabled.', 'unknown'],
])('gives a node with an empty list and the reason %j the state %s', (unknownBecause, state) => {
  const cluster = clusterFromView(buildClusterView('lab', []), 1)
  const data = { total: 0, likelySecurity: 0, packages: [], notShown: 0, unknownBecause }

  const row = createNodeRow(cluster, buildNode('pve1'), { data, error: null, isLoading: false })

  expect([getUpdateState(row), row.error]).toEqual([state, unknownBecause])
})
