import { CommandSnippet } from '../../../components/CommandSnippet.tsx'
import { DescriptionList } from '../../../components/layout/DescriptionList.tsx'
import { StatusIcon } from '../../../components/status/StatusIcon.tsx'
import type { ConnectionTestResponse } from '../../../contract/rest.gen.ts'
import { formatCount } from '../../../lib/format.ts'
import { formatGuestTotal } from '../formatResourceCounts.ts'
import { hasMissingPrivileges } from './connectionDraft.ts'

const getHiddenResources = (test: ConnectionTestResponse): string[] =>
  [
    test.canSeeNodes ? '' : 'nodes',
    test.canSeeGuests ? '' : 'guests',
    test.canSeeStorage ? '' : 'storage',
  ].filter(Boolean)

const describeQuorum = ({ quorate, nodes }: ConnectionTestResponse) => {
  if (quorate === null) {
    return nodes.length > 1 ? 'Unknown' : 'Single node or unknown'
  }
  return quorate ? 'Yes' : 'No'
}

const accessLevels: Readonly<Record<string, string>> = {
  monitor: 'Monitor only',
  manage: 'Monitor and manage',
  partial: 'Monitor, with some write privileges',
}

const describeAccess = (test: ConnectionTestResponse) =>
  hasMissingPrivileges(test) ? 'Incomplete' : (accessLevels[test.access.level] ?? test.access.level)

/** The resources that a token can see, and the commands that grant its missing privileges. */
export function ConnectionTestResult({ test }: { test: ConnectionTestResponse }) {
  const hiddenResources = getHiddenResources(test)
  return (
    <div className="connection-test">
      <p className="connection-test-summary">
        <StatusIcon shape="disc" tone="good" /> Connected to <b>{test.name}</b> (Proxmox VE {test.version})
      </p>
      <ul className="connection-test-nodes" aria-label="Nodes">
        {test.nodes.map((node) => (
          <li key={node.name}>
            <StatusIcon
              shape={node.online ? 'disc' : 'cross'}
              tone={node.online ? 'good' : 'bad'}
              label={node.online ? 'online' : 'offline'}
            />
            {node.name} <span className="mono dim">{node.address ?? 'Unknown address'}</span>
          </li>
        ))}
      </ul>
      <DescriptionList
        rows={[
          ['Token', test.tokenId],
          ['Access', describeAccess(test)],
          ['Quorum', describeQuorum(test)],
          [
            'Guests',
            test.canSeeGuests && test.guests !== null
              ? formatGuestTotal(test.guests - test.templates, test.templates)
              : 'Not visible to this token',
          ],
          [
            'Storage',
            test.canSeeStorage && test.storages !== null
              ? formatCount(test.storages, 'storage')
              : 'Not visible to this token',
          ],
        ]}
      />
      {hasMissingPrivileges(test) && (
        <div className="connection-test-warning" role="status">
          <p>
            <StatusIcon shape="triangle" tone="warn" />{' '}
            {hiddenResources.length > 0
              ? `This token cannot see ${hiddenResources.join(', ')}.`
              : 'This token cannot see all resources.'}
            {test.missing.length > 0 && ` It lacks ${test.missing.join(', ')}.`}
            {test.fixCommands.length > 0 && ' Run this as root on a node:'}
          </p>
          <CommandSnippet commands={test.fixCommands} />
        </div>
      )}
    </div>
  )
}
