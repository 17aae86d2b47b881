import type { ConnectionTestResponse } from '../../../contract/rest.gen.ts'
import { formatCount } from '../../../lib/format.ts'
import { CommandSnippet } from '../../../components/CommandSnippet.tsx'
import { DescriptionList } from '../../../components/DescriptionList.tsx'
import { StatusIcon } from '../../../components/StatusIcon.tsx'
import { hasMissingPrivileges } from './connectionDraft.ts'

const unseen = (test: ConnectionTestResponse): string[] =>
  [
    test.canSeeNodes ? '' : 'nodes',
    test.canSeeGuests ? '' : 'guests',
    test.canSeeStorage ? '' : 'storage',
  ].filter(Boolean)

const quorum = ({ quorate, nodes }: ConnectionTestResponse) => {
  if (quorate === null) {
    return nodes.length > 1 ? 'not told' : 'a single node, or not told'
  }
  return quorate ? 'yes' : 'no'
}

const accessLevels: Readonly<Record<string, string>> = {
  monitor: 'Monitor only',
  manage: 'Monitor and manage',
  partial: 'Monitor, with some write privileges',
}

const describeAccess = (test: ConnectionTestResponse) =>
  hasMissingPrivileges(test) ? 'Incomplete' : (accessLevels[test.access.level] ?? test.access.level)

/** What a token was found to be able to see, and how to let it see the rest. */
export function ConnectionTestResult({ test }: { test: ConnectionTestResponse }) {
  const dark = unseen(test)
  return (
    <div className="tested">
      <p className="tested-head">
        <StatusIcon shape="disc" tone="good" /> <b>{test.name}</b> answers: Proxmox VE {test.version}
      </p>
      <ul className="tested-nodes" aria-label="Nodes">
        {test.nodes.map((node) => (
          <li key={node.name}>
            <StatusIcon
              shape={node.online ? 'disc' : 'cross'}
              tone={node.online ? 'good' : 'bad'}
              label={node.online ? 'online' : 'offline'}
            />
            {node.name} <span className="mono dim">{node.address ?? 'address unknown'}</span>
          </li>
        ))}
      </ul>
      <DescriptionList
        rows={[
          ['Token', test.tokenId],
          ['Access', describeAccess(test)],
          ['Quorum', quorum(test)],
          [
            'Guests',
            test.canSeeGuests && test.guests !== null
              ? formatCount(test.guests, 'guest')
              : 'not visible to this token',
          ],
          [
            'Storage',
            test.canSeeStorage && test.storages !== null
              ? formatCount(test.storages, 'storage')
              : 'not visible to this token',
          ],
        ]}
      />
      {hasMissingPrivileges(test) && (
        <div className="tested-dark" role="status">
          <p>
            <StatusIcon shape="triangle" tone="warn" />{' '}
            {dark.length > 0
              ? `This token cannot see ${dark.join(', ')}.`
              : 'This token does not see everything.'}
            {test.missing.length > 0 && ` It lacks ${test.missing.join(', ')}.`}
            {test.cure.length > 0 && ' Paste this on a node, as root:'}
          </p>
          <CommandSnippet lines={test.cure} />
        </div>
      )}
    </div>
  )
}
