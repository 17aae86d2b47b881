using System.ComponentModel.DataAnnotations;
using System.Reflection;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;

namespace Jarvis.Platform.Core;

/// <summary>Determines which properties of a type a request can omit, and which a response can omit.</summary>
internal sealed class PropertySchemaTransformer : IOpenApiSchemaTransformer
{
    private const string ConditionalPropertiesKey = "jarvis-conditional-properties";

    /// <summary>Returns the properties that the serializer writes whatever their value.</summary>
    public static IEnumerable<string> GetAlwaysWritten(OpenApiSchema schema)
    {
        var names = schema.Properties?.Keys ?? [];
        return schema.Metadata?.TryGetValue(ConditionalPropertiesKey, out var conditional) == true
            ? names.Except((string[])conditional, StringComparer.Ordinal)
            : names;
    }

    public Task TransformAsync(
        OpenApiSchema schema,
        OpenApiSchemaTransformerContext context,
        CancellationToken cancellationToken
    )
    {
        if (schema.Properties is null)
        {
            return Task.CompletedTask;
        }

        // The framework requires every constructor parameter without a default value, even a nullable one.
        var properties = context.JsonTypeInfo.Properties;
        schema.Required?.ExceptWith(properties.Where(IsOptionalInRequests).Select(property => property.Name));

        schema.Metadata ??= new Dictionary<string, object>();
        schema.Metadata[ConditionalPropertiesKey] = properties
            .Where(IsWrittenConditionally)
            .Select(property => property.Name)
            .ToArray();

        if (context.JsonTypeInfo.Type.IsAssignableTo(typeof(ProblemDetails)))
        {
            // ProblemResponses adds these extension members to every error.
            schema.Properties["code"] = new OpenApiSchema { Type = JsonSchemaType.String };
            schema.Properties["traceId"] = new OpenApiSchema { Type = JsonSchemaType.String };
        }

        return Task.CompletedTask;
    }

    private static bool IsOptionalInRequests(JsonPropertyInfo property) =>
        property is { IsRequired: false, AssociatedParameter.IsNullable: true }
        && !GetAttributes(property).OfType<RequiredAttribute>().Any();

    public static bool IsWrittenConditionally(JsonPropertyInfo property) =>
        property.Get is null
        || GetAttributes(property)
            .OfType<JsonIgnoreAttribute>()
            .Any(ignore => ignore.Condition is not (JsonIgnoreCondition.Never or JsonIgnoreCondition.WhenReading));

    private static IEnumerable<object> GetAttributes(JsonPropertyInfo property) =>
        new[] { property.AttributeProvider, property.AssociatedParameter?.AttributeProvider }
            .OfType<ICustomAttributeProvider>()
            .SelectMany(provider => provider.GetCustomAttributes(inherit: true));
}
