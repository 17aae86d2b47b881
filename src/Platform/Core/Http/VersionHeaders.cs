using System.Globalization;
using System.Reflection;
using Microsoft.AspNetCore.Http.Metadata;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;

namespace Jarvis.Platform.Core;

/// <summary>A route handler takes this parameter to read <c>If-Match</c> and to send <c>ETag</c>.</summary>
internal sealed class VersionHeaders(HttpContext context) : IEndpointParameterMetadataProvider
{
    private const long UnknownVersion = -1;

    /// <summary>The version that the client has loaded. Null without the header, and for <c>*</c>.</summary>
    public long? IfMatch
    {
        get
        {
            var text = context.Request.Headers.IfMatch.ToString().Trim();
            if (text is "" or "*")
            {
                return null;
            }

            // A proxy that compresses a response marks its tag as weak.
            var tag = (text.StartsWith("W/", StringComparison.Ordinal) ? text[2..] : text).Trim('"');
            return long.TryParse(tag, NumberStyles.None, CultureInfo.InvariantCulture, out var version)
                ? version
                : UnknownVersion;
        }
    }

    public static ValueTask<VersionHeaders?> BindAsync(HttpContext context) =>
        ValueTask.FromResult<VersionHeaders?>(new(context));

    public static void PopulateMetadata(ParameterInfo parameter, EndpointBuilder builder)
    {
        var isRead = builder.Metadata.OfType<IHttpMethodMetadata>().Any(route => route.HttpMethods.Contains("GET"));
        builder.Metadata.Add(new VersionedRoute(isRead));
        if (!isRead)
        {
            builder.Metadata.Add(
                new ProducesResponseTypeMetadata(
                    StatusCodes.Status412PreconditionFailed,
                    typeof(ProblemDetails),
                    ["application/problem+json"]
                )
            );
        }
    }

    /// <summary>Sends the document's version, and returns its value.</summary>
    public T SendETag<T>(Versioned<T> document)
    {
        SendETag(document.Version);
        return document.Value;
    }

    public void SendETag(long version) => context.Response.Headers.ETag = $"\"{version}\"";
}

/// <summary>Marks a route that takes <see cref="VersionHeaders"/>.</summary>
internal sealed record VersionedRoute(bool IsRead);

/// <summary>Adds <c>ETag</c> and <c>If-Match</c> to the OpenAPI document.</summary>
internal sealed class VersionHeadersTransformer : IOpenApiOperationTransformer
{
    public Task TransformAsync(
        OpenApiOperation operation,
        OpenApiOperationTransformerContext context,
        CancellationToken cancellationToken
    )
    {
        if (
            context.Description.ActionDescriptor.EndpointMetadata.OfType<VersionedRoute>().FirstOrDefault()
            is not { } route
        )
        {
            return Task.CompletedTask;
        }

        if (!route.IsRead)
        {
            operation.Parameters ??= [];
            operation.Parameters.Add(
                new OpenApiParameter
                {
                    Name = "If-Match",
                    In = ParameterLocation.Header,
                    Description =
                        "The version that was loaded. Changes made since then are kept, or the request fails.",
                    Schema = new OpenApiSchema { Type = JsonSchemaType.String },
                }
            );
        }

        var successes = operation.Responses!.Where(response => response.Key is "200" or "201");
        foreach (var response in successes.Select(response => response.Value).OfType<OpenApiResponse>())
        {
            response.Headers ??= new Dictionary<string, IOpenApiHeader>();
            response.Headers["ETag"] = new OpenApiHeader
            {
                Description = "The version, for If-Match.",
                Schema = new OpenApiSchema { Type = JsonSchemaType.String },
            };
        }

        return Task.CompletedTask;
    }
}
