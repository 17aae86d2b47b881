import type { RunbookError } from '../../contract/rest.gen.ts'

export const RunbookWarnings = ({
  warnings,
}: {
  readonly warnings: readonly RunbookError[] | null | undefined
}) =>
  warnings?.map(({ line, message }) => (
    <p key={message} className="text-warn">
      Line {line}: {message}
    </p>
  ))
