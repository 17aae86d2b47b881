using System.Collections.Concurrent;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using Microsoft.AspNetCore.Http.Json;
using Microsoft.AspNetCore.Http.Metadata;
using Microsoft.Extensions.Options;

namespace Jarvis.Platform.Core;

/// <summary>
/// Refuses a write whose JSON body the serializer would read as something else than it says: one with an unknown field,
/// or with a list in place of one enum value. The serializer's own strict mode cannot accept a
/// <see cref="ReadBackBody"/>, and would close the response schemas of the OpenAPI document.
/// </summary>
internal sealed class RequestBodyMiddleware(
    RequestDelegate next,
    IOptions<JsonOptions> json,
    EndpointDataSource endpoints
)
{
    private readonly JsonSerializerOptions _options = json.Value.SerializerOptions;
    private readonly ConcurrentDictionary<RouteEndpoint, List<JsonTypeInfo>> _readTypes = new();

    public Task InvokeAsync(HttpContext context) =>
        WriteRoutes.Find(context) is { } endpoint && context.Request.HasJsonContentType()
            ? CheckAsync(context, endpoint)
            : next(context);

    private async Task CheckAsync(HttpContext context, RouteEndpoint endpoint)
    {
        var request = context.Request;
        using var buffer = new MemoryStream();
        await request.Body.CopyToAsync(buffer, context.RequestAborted);
        request.Body = buffer;
        if (await FindErrorAsync(request, endpoint) is { } error)
        {
            await error.ToProblem().ExecuteAsync(context);
            return;
        }

        request.Body.Position = 0;
        await next(context);
    }

    private async Task<ApiError?> FindErrorAsync(HttpRequest request, RouteEndpoint endpoint)
    {
        var type = endpoint.Metadata.GetMetadata<IAcceptsMetadata>()?.RequestType ?? typeof(NoFields);
        try
        {
            request.Body.Position = 0;
            var body = await request.ReadFromJsonAsync<JsonElement>(_options, request.HttpContext.RequestAborted);
            var info = _options.GetTypeInfo(type);
            var shared = endpoint.Metadata.GetMetadata<SharedBody>();
            var error = BodyFields.FindError(
                body,
                info,
                shared is null ? null : _options.GetTypeInfo(shared.WriteType)
            );
            if (error is null)
            {
                return null;
            }

            var readTypes = _readTypes.GetOrAdd(endpoint, key => ReadBackBody.ListTypes(key, endpoints, _options));
            if (ReadBackBody.Match(body, info, readTypes) is not { } readBack)
            {
                return error;
            }

            request.Body = new MemoryStream(Encoding.UTF8.GetBytes(readBack.Body.GetRawText()));
            request.ContentLength = request.Body.Length;
            request.ContentType = "application/json";
            return BodyFields.FindError(readBack.Body, info, readBack.ReadType);
        }
        catch (JsonException)
        {
            // The endpoint reports malformed JSON with its place, and decides whether it needs a body.
            return null;
        }
        catch (InvalidOperationException)
        {
            return ApiError.BadRequest("BAD_JSON", "The request body is not valid text. Send it as UTF-8.");
        }
    }

    private sealed record NoFields;
}
