import { updateCluster, getClusters, canStartDemo, deleteCluster } from '../../clusters/api.ts'
import type { ClusterListing } from '../../../contract/rest.gen.ts'
import { useAnswer } from '../../../hooks/useAnswer.ts'
import { useOrder } from '../../../hooks/useOrder.ts'
import { ConnectCluster } from '../../setup/connect/ConnectCluster.tsx'
import { DemoClusterForm } from '../../setup/connect/DemoClusterForm.tsx'
import { useDraft } from '../../auth/useDraft.ts'
import { ConfirmDialog } from '../../../components/TitledDialog.tsx'
import { Notice } from '../../../components/Notice.tsx'
import { ErrorMessage } from '../../../components/ErrorMessage.tsx'
import { QueryBoundary } from '../../../components/QueryBoundary.tsx'
import { ClusterRow } from './ClusterRow.tsx'
import { EditCluster } from './EditCluster.tsx'

type Asking =
  | { readonly what: 'connect' | 'demo' }
  | { readonly what: 'edit' | 'remove'; readonly cluster: ClusterListing }
  | null

export default function ClusterSettings() {
  const asked = useAnswer('clusters', getClusters)
  const [asking, setAsking] = useDraft<Asking>('clusters', null)
  const { busy, refusal, run, clear } = useOrder()
  const close = () => {
    clear()
    setAsking(null)
  }
  const done = () => {
    close()
    asked.reload()
  }
  if (asking?.what === 'connect') {
    return (
      <section className="settings-block">
        <ConnectCluster onAdded={done} onBack={close} />
      </section>
    )
  }
  if (asking?.what === 'demo') {
    return (
      <section className="settings-block">
        <DemoClusterForm onAdded={done} onBack={close} />
      </section>
    )
  }
  const pause = (cluster: ClusterListing) =>
    void run(async () => void (await updateCluster(cluster.key, { paused: !cluster.paused }))).then(
      asked.reload,
    )
  return (
    <section className="settings-block">
      <QueryBoundary subject="clusters" query={asked}>
        {(list) =>
          list.length === 0 ? (
            <Notice title="Nothing is being watched">
              <p>Connect a cluster, or start a simulated one.</p>
            </Notice>
          ) : (
            <ul className="rows" aria-label="Clusters">
              {list.map((cluster) => (
                <ClusterRow
                  key={cluster.key}
                  cluster={cluster}
                  busy={busy}
                  onPause={() => pause(cluster)}
                  onEdit={() => setAsking({ what: 'edit', cluster })}
                  onRemove={() => setAsking({ what: 'remove', cluster })}
                />
              ))}
            </ul>
          )
        }
      </QueryBoundary>
      {asking === null && <ErrorMessage error={refusal} />}
      <div className="form-buttons">
        <button type="button" className="btn btn-strong" onClick={() => setAsking({ what: 'connect' })}>
          Connect a cluster
        </button>
        {asked.value && canStartDemo(asked.value) && (
          <button type="button" className="btn" onClick={() => setAsking({ what: 'demo' })}>
            Start a demo
          </button>
        )}
      </div>
      {asking?.what === 'edit' && <EditCluster cluster={asking.cluster} onClose={close} onDone={done} />}
      {asking?.what === 'remove' && (
        <ConfirmDialog
          title={`Remove ${asking.cluster.name}?`}
          action="Remove"
          busy={busy}
          onClose={close}
          onConfirm={() => void run(() => deleteCluster(asking.cluster.key)).then((ok) => ok && done())}
        >
          <p>
            Jarvis stops watching it and forgets its token. Nothing changes on the cluster itself, and what
            happened stays in the record.
          </p>
          <ErrorMessage error={refusal} />
        </ConfirmDialog>
      )}
    </section>
  )
}
