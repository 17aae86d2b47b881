using System.Net;
using System.Net.Http.Headers;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;
using Jarvis.Platform.Auth;
using Jarvis.Safety;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Jarvis.Gate.Hosting;

/// <summary>
/// The endpoints that OAuth clients call. Their formats, including errors, follow the RFCs, so they are not part of the
/// OpenAPI description.
/// </summary>
internal static class OAuthProtocolApi
{
    [Limit("Size of an OAuth client's registration")]
    private const int MaxBodyBytes = 16 * 1024;
    private static readonly JsonSerializerOptions ProtocolJson = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower,
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
        AllowDuplicateProperties = false,
    };

    public static void MapOAuthProtocolApi(this IEndpointRouteBuilder app)
    {
        app.MapGet("/.well-known/oauth-authorization-server", GetMetadata).AllowAnonymous().ExcludeFromDescription();
        var oauth = app.MapGroup("/api/oauth")
            .AllowAnonymous()
            .ExcludeFromDescription()
            .AddEndpointFilter(DatabaseErrorFilter.InvokeAsync)
            .AddEndpointFilter(VerdictResults.HandleStoreUnavailableAsync)
            .WithMetadata(new RequestSizeLimitAttribute(MaxBodyBytes));
        oauth.MapPost("/register", RegisterAsync);
        oauth.MapPost("/token", ExchangeAsync);
        oauth.MapPost("/revoke", RevokeAsync);
    }

    private static JsonHttpResult<AuthorizationServerMetadata> GetMetadata(HttpRequest request) =>
        TypedResults.Json(new AuthorizationServerMetadata(OAuthParameters.GetIssuer(request)), ProtocolJson);

    private static async Task<
        Results<JsonHttpResult<ClientRegistrationResponse>, JsonHttpResult<OAuthError>>
    > RegisterAsync(HttpContext context, OAuthClientService clients, CancellationToken cancellationToken)
    {
        if (await ReadRegistrationAsync(context.Request, cancellationToken) is not { } request)
        {
            return ToResult(context, new("invalid_client_metadata", "Send the client metadata as a JSON object."));
        }

        var (client, error) = await clients.RegisterAsync(
            request,
            context.Connection.RemoteIpAddress,
            cancellationToken
        );
        return error is null
            ? TypedResults.Json(client, ProtocolJson, statusCode: StatusCodes.Status201Created)
            : ToResult(context, error);
    }

    private static async Task<Results<JsonHttpResult<OAuthTokenResponse>, JsonHttpResult<OAuthError>>> ExchangeAsync(
        HttpContext context,
        OAuthClientService clients,
        OAuthTokenService tokens,
        CancellationToken cancellationToken
    )
    {
        var (request, requestError) = await ReadClientRequestAsync(context.Request, clients, cancellationToken);
        if (request is null)
        {
            return ToResult(context, requestError!);
        }

        var (response, error) = await tokens.ExchangeAsync(request.Client, request.Parameters, cancellationToken);
        return error is null ? TypedResults.Json(response, ProtocolJson) : ToResult(context, error);
    }

    private static async Task<Results<Ok, JsonHttpResult<OAuthError>>> RevokeAsync(
        HttpContext context,
        OAuthClientService clients,
        OAuthTokenService tokens,
        CancellationToken cancellationToken
    )
    {
        var (request, error) = await ReadClientRequestAsync(context.Request, clients, cancellationToken);
        if (request?.Parameters["token"] is not { } token)
        {
            return ToResult(context, error ?? new("invalid_request", "The request needs a token."));
        }

        await tokens.RevokeAsync(request.Client, token, cancellationToken);
        return TypedResults.Ok();
    }

    private static async Task<ClientRegistrationRequest?> ReadRegistrationAsync(
        HttpRequest request,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return request.HasJsonContentType()
                ? await JsonSerializer.DeserializeAsync<ClientRegistrationRequest>(
                    request.Body,
                    ProtocolJson,
                    cancellationToken
                )
                : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    private static async Task<Result<ClientRequest, OAuthError>> ReadClientRequestAsync(
        HttpRequest request,
        OAuthClientService clients,
        CancellationToken cancellationToken
    )
    {
        if (await ReadFormAsync(request, cancellationToken) is not { } form)
        {
            return new OAuthError("invalid_request", "Send the parameters as application/x-www-form-urlencoded.");
        }

        var parameters = new OAuthParameters(form, OAuthParameters.GetIssuer(request));
        if (parameters.Validate() is { } error)
        {
            return error;
        }

        var (id, secret) = ReadBasicCredentials(request) ?? (parameters["client_id"], parameters["client_secret"]);
        if (
            (parameters["client_id"] ?? id) != id
            || await clients.AuthenticateAsync(id, secret, cancellationToken) is not { } client
        )
        {
            return new OAuthError(
                "invalid_client",
                "The client is not registered, or its secret is wrong.",
                StatusCodes.Status401Unauthorized
            );
        }

        return new ClientRequest(client, parameters);
    }

    private static async Task<IFormCollection?> ReadFormAsync(HttpRequest request, CancellationToken cancellationToken)
    {
        var mediaType = request.GetTypedHeaders().ContentType?.MediaType;
        if (mediaType?.Equals("application/x-www-form-urlencoded", StringComparison.OrdinalIgnoreCase) != true)
        {
            return null;
        }

        try
        {
            return await request.ReadFormAsync(cancellationToken);
        }
        catch (Exception e) when (e is InvalidDataException or NotSupportedException)
        {
            return null;
        }
    }

    /// <summary>Returns null without a Basic header, and no ID if the header is malformed.</summary>
    private static (string? Id, string? Secret)? ReadBasicCredentials(HttpRequest request)
    {
        if (
            !AuthenticationHeaderValue.TryParse(request.Headers.Authorization, out var header)
            || !header.Scheme.Equals("Basic", StringComparison.OrdinalIgnoreCase)
        )
        {
            return null;
        }

        Span<byte> bytes = stackalloc byte[256];
        return
            Convert.TryFromBase64String(header.Parameter ?? "", bytes, out var length)
            && Encoding.UTF8.GetString(bytes[..length]).Split(':', 2) is [var id, var secret]
            ? (WebUtility.UrlDecode(id), WebUtility.UrlDecode(secret))
            : (null, null);
    }

    private static JsonHttpResult<OAuthError> ToResult(HttpContext context, OAuthError error)
    {
        if (error.Status == StatusCodes.Status401Unauthorized)
        {
            context.Response.Headers.WWWAuthenticate = "Basic realm=\"jarvis\"";
        }

        return TypedResults.Json(error, ProtocolJson, statusCode: error.Status);
    }

    private sealed record ClientRequest(OAuthClientRow Client, OAuthParameters Parameters);
}
