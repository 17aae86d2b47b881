using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;

namespace Jarvis.Platform.Core;

/// <summary>
/// Marks the properties that a response always contains as required. If requests use the same type and can omit some
/// of them, the requests get a copy of the schema with the suffix <c>Input</c>.
/// </summary>
internal sealed class ResponseSchemaTransformer : IOpenApiDocumentTransformer
{
    private const string InputSuffix = "Input";

    public Task TransformAsync(
        OpenApiDocument document,
        OpenApiDocumentTransformerContext context,
        CancellationToken cancellationToken
    )
    {
        if (document.Components?.Schemas is not { } schemas)
        {
            return Task.CompletedTask;
        }

        var operations = document.Paths.Values.SelectMany(path => GetValues(path.Operations)).ToList();
        var requests = operations.SelectMany(operation => GetValues(operation.RequestBody?.Content)).ToList();
        var responses = operations
            .SelectMany(operation => GetValues<string, IOpenApiResponse>(operation.Responses))
            .SelectMany(response => GetValues(response.Content));
        var requestNames = FindReferences(requests.Select(body => body.Schema), schemas);
        var responseNames = FindReferences(responses.Select(body => body.Schema), schemas);

        var copiedNames = requestNames
            .Where(name => responseNames.Contains(name) && IsStricterInResponses(name, schemas))
            .ToHashSet(StringComparer.Ordinal);
        foreach (var name in requestNames)
        {
            var input = CopyForInput(schemas[name], copiedNames, document);
            if (copiedNames.Contains(name))
            {
                schemas.Add(name + InputSuffix, input);
            }
            else
            {
                schemas[name] = input;
            }
        }

        foreach (var body in requests)
        {
            body.Schema = body.Schema is null ? null : CopyForInput(body.Schema, copiedNames, document);
        }

        foreach (var schema in responseNames.Select(name => schemas[name]).OfType<OpenApiSchema>())
        {
            if (schema.Properties is not null)
            {
                schema.Required = PropertySchemaTransformer.GetAlwaysWritten(schema).ToHashSet(StringComparer.Ordinal);
            }
        }

        return Task.CompletedTask;
    }

    private static bool IsStricterInResponses(string name, IDictionary<string, IOpenApiSchema> schemas) =>
        FindReferences([schemas[name]], schemas)
            .Append(name)
            .Select(referenced => schemas[referenced])
            .OfType<OpenApiSchema>()
            .Any(schema =>
                PropertySchemaTransformer
                    .GetAlwaysWritten(schema)
                    .Any(property => schema.Required?.Contains(property) != true)
            );

    /// <summary>Returns the names of the schemas that the roots refer to, directly or indirectly.</summary>
    private static HashSet<string> FindReferences(
        IEnumerable<IOpenApiSchema?> roots,
        IDictionary<string, IOpenApiSchema> schemas
    )
    {
        var names = new HashSet<string>(StringComparer.Ordinal);
        var pending = new Stack<IOpenApiSchema?>(roots);
        while (pending.TryPop(out var next))
        {
            if (next is OpenApiSchemaReference { Reference.Id: { } name } && names.Add(name))
            {
                pending.Push(schemas[name]);
            }
            else if (next is OpenApiSchema schema)
            {
                List<IOpenApiSchema?> children =
                [
                    schema.Items,
                    schema.AdditionalProperties,
                    .. GetValues(schema.Properties),
                    .. schema.OneOf ?? [],
                    .. schema.AnyOf ?? [],
                ];
                children.ForEach(pending.Push);
            }
        }

        return names;
    }

    /// <summary>Copies a schema and redirects its references to the <c>Input</c> schemas.</summary>
    private static IOpenApiSchema CopyForInput(
        IOpenApiSchema schema,
        HashSet<string> copiedNames,
        OpenApiDocument document
    )
    {
        if (schema is OpenApiSchemaReference { Reference: var reference })
        {
            return reference.Id is { } name && copiedNames.Contains(name)
                ? new OpenApiSchemaReference(name + InputSuffix, document) { Description = reference.Description }
                : schema;
        }

        var copy = (OpenApiSchema)schema.CreateShallowCopy();
        copy.Items = copy.Items is null ? null : Copy(copy.Items);
        copy.AdditionalProperties = copy.AdditionalProperties is null ? null : Copy(copy.AdditionalProperties);
        copy.Properties = copy.Properties?.ToDictionary(property => property.Key, property => Copy(property.Value));
        copy.OneOf = copy.OneOf?.Select(Copy).ToList();
        copy.AnyOf = copy.AnyOf?.Select(Copy).ToList();
        return copy;

        IOpenApiSchema Copy(IOpenApiSchema child) => CopyForInput(child, copiedNames, document);
    }

    private static ICollection<TValue> GetValues<TKey, TValue>(IDictionary<TKey, TValue>? dictionary) =>
        dictionary?.Values ?? [];
}
