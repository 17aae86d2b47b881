using System.Collections.Concurrent;
using System.Text.Json;
using Microsoft.AspNetCore.Http.Json;
using Microsoft.AspNetCore.Http.Metadata;
using Microsoft.Extensions.Options;

namespace Jarvis.Server.Platform.Http;

/// <summary>
/// Refuses a list in place of one enum value. System.Text.Json combines the values bit by bit, so it reads
/// <c>"tcp, dns"</c> as <c>ping</c>. A stricter converter would remove the enums from the OpenAPI document.
/// </summary>
internal sealed class EnumListMiddleware(RequestDelegate next, IOptions<JsonOptions> json)
{
    private readonly JsonSerializerOptions _options = json.Value.SerializerOptions;
    private readonly ConcurrentDictionary<Type, bool> _hasEnum = new();

    public Task InvokeAsync(HttpContext context) =>
        context.GetEndpoint()?.Metadata.GetMetadata<IAcceptsMetadata>()?.RequestType is { } type
        && context.Request.HasJsonContentType()
        && _hasEnum.GetOrAdd(type, key => HasEnum(key, []))
            ? CheckAsync(context, type)
            : next(context);

    private async Task CheckAsync(HttpContext context, Type type)
    {
        using var body = new MemoryStream();
        await context.Request.Body.CopyToAsync(body, context.RequestAborted);
        if (FindError(body, type) is { } error)
        {
            await ProblemResponses.WriteAsync(context, StatusCodes.Status400BadRequest, "BAD_JSON", error);
            return;
        }

        body.Position = 0;
        context.Request.Body = body;
        await next(context);
    }

    private string? FindError(MemoryStream body, Type type)
    {
        try
        {
            body.Position = 0;
            using var document = JsonDocument.Parse(body);
            return InvalidValues.DescribeEnumList(document.RootElement, type, "", _options);
        }
        catch (Exception e) when (e is JsonException or InvalidOperationException)
        {
            // The endpoint reports malformed JSON and malformed text.
            return null;
        }
    }

    private bool HasEnum(Type declared, HashSet<Type> visited)
    {
        var type = Nullable.GetUnderlyingType(declared) ?? declared;
        if (!visited.Add(type) || !_options.TryGetTypeInfo(type, out var info))
        {
            return false;
        }

        return type.IsEnum
            || (info.ElementType is { } element && HasEnum(element, visited))
            || info.Properties.Any(property => HasEnum(property.PropertyType, visited));
    }
}
