using System.Net.Http.Headers;
using Jarvis.Integrations.Notifications;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Jarvis.Maintenance.Watchers;

/// <summary>The <c>/api/watchers</c> endpoints: those for users, and those that a watcher calls with its own credential.</summary>
internal static class WatchersApi
{
    private const int MaxRequestBytes = 256 * 1024;

    public static void MapWatchersApi(this IEndpointRouteBuilder app)
    {
        var api = app.MapGroup(WatchProtocol.BasePath)
            .WithTags("watchers")
            .AddEndpointFilter(DatabaseErrorFilter.InvokeAsync)
            .AddEndpointFilter(HandleFileErrorsAsync)
            .WithMetadata(new RequestSizeLimitAttribute(MaxRequestBytes))
            .ProducesProblem(503);
        api.MapGet("/", (WatcherViewFactory views) => TypedResults.Ok(views.List()))
            .RequireAuthorization(Policies.Operator);

        var admin = api.MapGroup("").RequireAuthorization(Policies.Admin);
        admin.MapGet("/setup", GetSetupAsync);
        admin
            .MapPost("/", CreateCodeAsync)
            .RequireRecentSignIn()
            .ProducesProblem(400)
            .ProducesProblem(404)
            .ProducesProblem(409)
            .ProducesProblem(422);
        admin.MapDelete("/{id:guid}", Remove).ProducesProblem(404);

        api.MapGet(WatchProtocol.AuthorityPath, GetAuthority).AllowAnonymous().ProducesProblem(404);
        // A watcher of a later version can send more fields.
        api.MapPost(WatchProtocol.PairPath, PairAsync).AllowAnonymous().WithOwnWriteRules().ProducesProblem(403);
        api.MapPost(WatchProtocol.CheckInPath, CheckInAsync).AllowAnonymous().WithOwnWriteRules().ProducesProblem(403);
    }

    private static async Task<Ok<WatcherSetupView>> GetSetupAsync(
        WatcherPairingService pairing,
        ChannelStore channels,
        CancellationToken cancellationToken
    ) =>
        TypedResults.Ok(
            new WatcherSetupView(
                WatcherPairingService.CreateTokenCommands(),
                [.. pairing.WatchableClusters.Select(cluster => new WatchableCluster(cluster.Key, cluster.Entry.Name))],
                HasChannels: (await channels.ReadAsync(cancellationToken)).Count > 0
            )
        );

    private static async Task<Results<Ok<NewWatcherPairing>, ProblemHttpResult>> CreateCodeAsync(
        WatcherPairingRequest request,
        CurrentUser user,
        WatcherPairingService pairing,
        CancellationToken cancellationToken
    )
    {
        var result = await pairing.CreateCodeAsync(request, user.Name, cancellationToken);
        return result.Value is { } created ? TypedResults.Ok(created) : result.Error!.ToProblem();
    }

    private static Results<NoContent, ProblemHttpResult> Remove(
        Guid id,
        CurrentUser user,
        WatcherPairingService pairing
    ) =>
        pairing.Remove(id, user.Name)
            ? TypedResults.NoContent()
            : ApiError
                .NotFound("WATCHER_UNKNOWN", "No watcher has this ID. It may already have been removed.")
                .ToProblem();

    /// <summary>A TLS handshake does not include the CA's certificate, which a watcher pins by its fingerprint.</summary>
    private static Results<Ok<AuthorityView>, ProblemHttpResult> GetAuthority(WatcherPairingService pairing) =>
        pairing.Authority is { } authority
            ? TypedResults.Ok(authority)
            : ApiError
                .NotFound("WATCHER_AUTHORITY", "This server does not use its built-in CA. Pair without --fingerprint.")
                .ToProblem();

    private static async Task<Results<Ok<WatcherPairResponse>, ProblemHttpResult>> PairAsync(
        WatcherPairRequest request,
        HttpContext context,
        WatcherPairingService pairing,
        RecommendationCleanup recommendations
    )
    {
        if (pairing.Pair(request.Code, context.Connection.RemoteIpAddress?.ToString()) is not { } response)
        {
            return ApiError
                .Forbidden(
                    "WATCHER_CODE",
                    "The pairing code is wrong, used or expired. Create a new command under Settings → Watchers."
                )
                .ToProblem();
        }

        // The code stands for the administrator who created it.
        using var unscoped = AmbientScope.Enter(null);
        await recommendations.TryResolveAsync(MissingWatcherScan.Kind);
        return TypedResults.Ok(response);
    }

    private static async Task<Results<Ok<WatcherCheckInResponse>, ProblemHttpResult>> CheckInAsync(
        WatcherCheckIn request,
        HttpContext context,
        WatcherPairingService pairing,
        CheckInService checkIns,
        CancellationToken cancellationToken
    )
    {
        // Not reported as revoked: a watcher must keep its credential if a proxy drops the header.
        if (
            !AuthenticationHeaderValue.TryParse(context.Request.Headers.Authorization, out var header)
            || header is not { Scheme: WatchProtocol.Scheme, Parameter: { } credential }
        )
        {
            return ApiError.Forbidden("WATCHER_CREDENTIAL", "The request has no watcher credential.").ToProblem();
        }

        if (pairing.Authenticate(credential) is not { } watcher)
        {
            return ApiError.Forbidden(WatchProtocol.RevokedCode, "This watcher was removed or replaced.").ToProblem();
        }

        // A watcher is a part of Jarvis, and has no account.
        using var unscoped = AmbientScope.Enter(null);
        var address = context.Connection.RemoteIpAddress?.ToString();
        return TypedResults.Ok(await checkIns.CheckInAsync(watcher, address, request, cancellationToken));
    }

    private static async ValueTask<object?> HandleFileErrorsAsync(
        EndpointFilterInvocationContext context,
        EndpointFilterDelegate next
    )
    {
        try
        {
            return await next(context);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return ApiError
                .Unavailable(
                    "DATA_FOLDER_UNAVAILABLE",
                    "Cannot read or write the list of watchers. Run 'jarvis doctor' to check the data folder."
                )
                .ToProblem();
        }
    }
}
