import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query'
import { useState } from 'react'
import { Select } from '../../../components/forms/Select.tsx'
import { ConfirmDialog, TitledDialog } from '../../../components/overlays/TitledDialog.tsx'
import { ErrorMessage } from '../../../components/status/ErrorMessage.tsx'
import { QueryBoundary } from '../../../components/status/QueryBoundary.tsx'
import type { HostConfigNode, HostConfigVersion } from '../../../contract/rest.gen.ts'
import { formatBytes, formatCount } from '../../../lib/format.ts'
import { ConfirmIdentityForm, needsReauthentication } from '../../auth/ConfirmIdentityForm.tsx'
import { formatBackupTime } from '../formatBackupTime.ts'
import { deleteHostConfig, downloadHostConfig, getHostConfigChanges, HOST_CONFIG_NODES_KEY } from './api.ts'
import { HostConfigChangeList } from './HostConfigChangeList.tsx'

interface Props {
  readonly node: HostConfigNode
  readonly latest: HostConfigVersion
  readonly onClose: () => void
}

const NO_VERSION = 'none'

const toOption = ({ id, createdAt, createdBy }: HostConfigVersion) => ({
  value: String(id),
  label: `${formatBackupTime(createdAt)} (${createdBy ?? 'daily backup'})`,
})

/** Compares, downloads and deletes the versions of a node's configuration. */
export function HostConfigVersionsDialog({ node, latest, onClose }: Props) {
  const { versions } = node
  const client = useQueryClient()
  const [version, setVersion] = useState(latest)
  const [againstId, setAgainstId] = useState(versions[1]?.id ?? null)
  const [confirmingDelete, setConfirmingDelete] = useState(false)
  const changes = useQuery({
    queryKey: ['hostConfigChanges', node.cluster, version.id, againstId],
    queryFn: () => getHostConfigChanges(version.id, againstId),
    // Every request is audited, and a version never changes.
    staleTime: Number.POSITIVE_INFINITY,
    gcTime: 0,
    retry: false,
  })
  const download = useMutation({ mutationFn: () => downloadHostConfig(version) })
  const remove = useMutation({
    mutationFn: () => deleteHostConfig(node),
    onSuccess: () => {
      onClose()
      return client.invalidateQueries({ queryKey: [HOST_CONFIG_NODES_KEY] })
    },
  })
  const selectVersion = (id: string) => {
    const index = versions.findIndex((candidate) => String(candidate.id) === id)
    setVersion(versions[index] ?? latest)
    setAgainstId(versions[index + 1]?.id ?? null)
  }
  const refusedAction = [download, remove].find(({ error }) => needsReauthentication(error))
  const title = `Configuration of ${node.node}`

  if (refusedAction || needsReauthentication(changes.error)) {
    return (
      <TitledDialog key="identity" title={title} onClose={onClose}>
        <ConfirmIdentityForm
          purpose="access the configuration backups"
          onConfirmed={() => (refusedAction ? refusedAction.mutate() : void changes.refetch())}
          onCancel={onClose}
        />
      </TitledDialog>
    )
  }
  if (confirmingDelete) {
    return (
      <ConfirmDialog
        title={`Delete the configuration backups of ${node.node}?`}
        confirmLabel="Delete backups"
        busyLabel="Deleting…"
        busy={remove.isPending}
        error={remove.error}
        onConfirm={() => remove.mutate()}
        onClose={() => setConfirmingDelete(false)}
      >
        <p>This deletes {formatCount(versions.length, 'version')} and stops the daily backup of the node.</p>
      </ConfirmDialog>
    )
  }
  return (
    <TitledDialog title={title} wide onClose={onClose}>
      <div className="stack">
        <div className="field-row">
          <Select
            label="Version"
            value={String(version.id)}
            options={versions.map(toOption)}
            onChange={selectVersion}
          />
          <Select
            label="Compare with"
            value={String(againstId ?? NO_VERSION)}
            options={[
              ...versions.filter(({ id }) => id !== version.id).map(toOption),
              { value: NO_VERSION, label: 'Nothing (show all files)' },
            ]}
            onChange={(id) => setAgainstId(id === NO_VERSION ? null : Number(id))}
          />
        </div>
        <div className="inline">
          <span className="dim grow">
            {formatCount(version.fileCount, 'file')}, {formatBytes(version.sizeBytes)}. Downloads are not
            encrypted.
          </span>
          <button
            type="button"
            className="btn"
            disabled={download.isPending}
            onClick={() => download.mutate()}
          >
            Download archive
          </button>
          <button type="button" className="btn btn-danger" onClick={() => setConfirmingDelete(true)}>
            Delete backups…
          </button>
        </div>
        <ErrorMessage error={download.error} />
        <QueryBoundary query={changes} subject="changes">
          {(data) => <HostConfigChangeList key={`${version.id}/${againstId}`} changes={data} />}
        </QueryBoundary>
      </div>
    </TitledDialog>
  )
}
