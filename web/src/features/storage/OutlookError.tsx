import { describeError } from '../../lib/api/errors.ts'

export const OutlookError = ({ error }: { readonly error: Error | null }) =>
  error && (
    <p className="text-warn" role="status">
      Cannot load forecasts and availability per node. {describeError(error).message}
    </p>
  )
