using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization.Metadata;
using Microsoft.AspNetCore.Http.Metadata;
using Microsoft.AspNetCore.Routing.Patterns;

namespace Jarvis.Platform.Core;

/// <summary>A body that a client has read from the API and sends back, with its read-only fields.</summary>
/// <param name="Body">The part that the route takes.</param>
/// <param name="ReadType">The type whose fields are accepted in it, or null.</param>
internal sealed record ReadBackBody(JsonElement Body, JsonTypeInfo? ReadType)
{
    /// <summary>
    /// Returns the types in which the API shows what a route writes: the responses of the route, of a <c>GET</c> at or
    /// above its path and of that path's <c>/settings</c>, with their direct members.
    /// </summary>
    public static List<JsonTypeInfo> ListTypes(
        RouteEndpoint write,
        EndpointDataSource endpoints,
        JsonSerializerOptions options
    )
    {
        var path = GetPath(write);
        var responses = endpoints
            .Endpoints.OfType<RouteEndpoint>()
            .Where(other => other.Metadata.GetMetadata<IHttpMethodMetadata>()?.HttpMethods.Contains("GET") is true)
            .Where(read => path.StartsWith(GetPath(read).Replace("settings/", ""), StringComparison.Ordinal))
            .Append(write)
            .SelectMany(endpoint => endpoint.Metadata.GetOrderedMetadata<IProducesResponseTypeMetadata>())
            .Where(response => response.StatusCode < 300 && response.ContentTypes.Contains("application/json"))
            .Select(response => GetItemType(response.Type!))
            .ToList();
        var members = responses.SelectMany(BodyFields.ListFields).Select(field => GetItemType(field.PropertyType));
        return [.. responses.Concat(members).Where(type => type.Kind is JsonTypeInfoKind.Object).Distinct()];

        JsonTypeInfo GetItemType(Type type) => options.GetTypeInfo(options.GetTypeInfo(type).ElementType ?? type);
    }

    /// <summary>
    /// Returns null unless the body is a whole response with something to write. A read-only field in any other body is
    /// an attempt to set it.
    /// </summary>
    public static ReadBackBody? Match(JsonElement body, JsonTypeInfo request, IEnumerable<JsonTypeInfo> readTypes)
    {
        if (body.ValueKind is not JsonValueKind.Object)
        {
            return null;
        }

        var names = body.EnumerateObject().Select(field => field.Name).ToList();
        var hasRequestField = names.Exists(name => BodyFields.FindMember(request, name) is not null);
        foreach (var type in readTypes.Where(type => IsWhole(type, names)))
        {
            // A page such as { measures, settings } has the request in one field.
            var wrapped = BodyFields.ListFields(type).FirstOrDefault(field => field.PropertyType == request.Type);
            if (wrapped is null && hasRequestField)
            {
                return new(body, type);
            }

            if (wrapped is not null && body.TryGetProperty(wrapped.Name, out var inner))
            {
                return new(Overlay(inner, body, type), null);
            }
        }

        return null;
    }

    /// <summary>The fields that a client has added to a page replace those of the request that the page holds.</summary>
    private static JsonElement Overlay(JsonElement request, JsonElement page, JsonTypeInfo pageType)
    {
        if (request.ValueKind is not JsonValueKind.Object)
        {
            return request;
        }

        var added = page.EnumerateObject().Where(field => BodyFields.FindMember(pageType, field.Name) is null);
        var fields = new JsonObject(new JsonNodeOptions { PropertyNameCaseInsensitive = true });
        foreach (var field in request.EnumerateObject().Concat(added))
        {
            fields[field.Name] = JsonNode.Parse(field.Value.GetRawText());
        }

        return JsonElement.Parse(fields.ToJsonString());
    }

    // A client that does not use versions may drop that field.
    private static bool IsWhole(JsonTypeInfo type, List<string> names) =>
        BodyFields
            .ListFields(type)
            .Where(field => field.Name != "version")
            .All(field => names.Contains(field.Name) || PropertySchemaTransformer.IsWrittenConditionally(field));

    private static string GetPath(RouteEndpoint endpoint) =>
        string.Concat(
            endpoint.RoutePattern.PathSegments.Select(segment =>
                segment.Parts[0] is RoutePatternLiteralPart literal ? $"{literal.Content}/" : "*/"
            )
        );
}
