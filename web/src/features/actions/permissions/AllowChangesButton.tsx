import { lazy, Suspense, useState } from 'react'
import { TitledDialog } from '../../../components/overlays/TitledDialog.tsx'
import { useHasRole } from '../../auth/store.ts'

const AllowedChanges = lazy(() => import('../../clusters/settings/AllowedChanges.tsx'))

/** Lets an administrator turn on a family of settings without leaving the refused action. */
export function AllowChangesButton({ cluster }: { readonly cluster: unknown }) {
  const isAdmin = useHasRole('admin')
  const [isOpen, setOpen] = useState(false)
  if (!isAdmin) {
    return null
  }
  return (
    <>
      <button type="button" className="btn btn-small" onClick={() => setOpen(true)}>
        Allow changes…
      </button>
      {isOpen && (
        <TitledDialog title="Allowed changes" onClose={() => setOpen(false)}>
          <div className="stack">
            <Suspense fallback={null}>
              <AllowedChanges cluster={typeof cluster === 'string' ? cluster : undefined} />
            </Suspense>
          </div>
        </TitledDialog>
      )}
    </>
  )
}
