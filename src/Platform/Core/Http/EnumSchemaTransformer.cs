using System.Text.Json;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;

namespace Jarvis.Platform.Core;

/// <summary>
/// Declares enums as strings and removes <c>null</c> from their values. The framework includes it if the first use of
/// an enum is nullable, although every nullable property allows <c>null</c> itself.
/// </summary>
internal sealed class EnumSchemaTransformer : IOpenApiDocumentTransformer
{
    public Task TransformAsync(
        OpenApiDocument document,
        OpenApiDocumentTransformerContext context,
        CancellationToken cancellationToken
    )
    {
        foreach (var schema in document.Components?.Schemas?.Values.OfType<OpenApiSchema>() ?? [])
        {
            if (schema.Enum?.Where(value => value?.GetValueKind() == JsonValueKind.String).ToList() is [_, ..] names)
            {
                schema.Enum = names;
                schema.Type = JsonSchemaType.String;
            }
        }

        return Task.CompletedTask;
    }
}
