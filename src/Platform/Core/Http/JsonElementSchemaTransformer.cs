using System.Text.Json;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;

namespace Jarvis.Platform.Core;

/// <summary>
/// Describes a nullable <see cref="JsonElement"/> with <c>anyOf</c>. The framework's <c>oneOf</c> rejects <c>null</c>,
/// which matches both of its options.
/// </summary>
internal sealed class JsonElementSchemaTransformer : IOpenApiDocumentTransformer
{
    public Task TransformAsync(
        OpenApiDocument document,
        OpenApiDocumentTransformerContext context,
        CancellationToken cancellationToken
    )
    {
        var schemas = document.Components?.Schemas?.Values ?? [];
        foreach (var property in schemas.SelectMany(schema => schema.Properties?.Values ?? []).OfType<OpenApiSchema>())
        {
            if (property.OneOf is [_, OpenApiSchemaReference { Reference.Id: nameof(JsonElement) }])
            {
                property.AnyOf = property.OneOf;
                property.OneOf = null;
            }
        }

        return Task.CompletedTask;
    }
}
