import { createContext, use, useLayoutEffect } from 'react'
import type { FormModel } from './FormModel.ts'

export interface FormContextValue {
  readonly form: FormModel
  /** The server's error, if it names an argument. */
  readonly serverError: { readonly argument: string; readonly message: string } | null
  readonly setErrorShownAtField: (shown: boolean) => void
}

export const FormContext = createContext<FormContextValue | null>(null)

/** The form and a field's error. A server error that no field shows is left to the dialog. */
export function useField(name: string): { readonly form: FormModel; readonly error: string | null } {
  const context = use(FormContext)
  if (!context) {
    throw new Error(`The field ${name} must be inside an ActionForm.`)
  }
  const { form, serverError, setErrorShownAtField } = context
  const hasServerError = serverError?.argument === name
  useLayoutEffect(() => {
    if (hasServerError) {
      setErrorShownAtField(true)
      return () => setErrorShownAtField(false)
    }
    return undefined
  }, [hasServerError, setErrorShownAtField])
  return { form, error: form.errors.get(name) ?? (hasServerError ? serverError.message : null) }
}
