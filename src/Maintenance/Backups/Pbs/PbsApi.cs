using System.ComponentModel.DataAnnotations;
using System.Security.Claims;
using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Jarvis.Maintenance.Backups;

/// <summary>The <c>/api/pbs</c> endpoints.</summary>
internal static class PbsApi
{
    private const int MaxBodyBytes = 8 * 1024;

    [Limit("Snapshots of a backup server in one response")]
    private const int MaxSnapshots = 1000;

    public static void MapPbs(this IEndpointRouteBuilder app)
    {
        var api = app.MapGroup("/api/pbs")
            .WithTags("Backups")
            .AddEndpointFilter(AlertsApi.HandleStoreErrorsAsync)
            .WithMetadata(new RequestSizeLimitAttribute(MaxBodyBytes))
            .ProducesProblem(503);
        api.MapGet("", ListAsync)
            .RequireAuthorization("viewer")
            .WithSummary("Lists the Proxmox Backup Servers with their datastores, namespaces and jobs.");
        api.MapGet("/{key}/snapshots", ListSnapshotsAsync)
            .RequireAuthorization("viewer")
            .WithSummary("Lists the newest snapshots of a namespace with their verification state.");
        api.MapPost("/{key}/refresh", RefreshAsync)
            .RequireAuthorization("operator")
            .WithSummary("Queries a backup server now.");
        api.MapPost("/probe", ProbeAsync)
            .RequireAuthorization("admin")
            .WithSummary("Returns the certificate that a backup server presents. No secret is sent to the address.");
        api.MapPost("", AddAsync)
            .RequireAuthorization("admin")
            .WithSummary("Tests a token, then adds the backup server and starts monitoring it.");
        api.MapGet("/{key}/settings", GetSettingsAsync)
            .RequireAuthorization("admin")
            .WithSummary("Returns a backup server's connection settings, without the token's secret.");
        api.MapPut("/{key}", ChangeAsync)
            .RequireAuthorization("admin")
            .WithSummary("Replaces a backup server's connection settings.");
        api.MapDelete("/{key}", RemoveAsync)
            .RequireAuthorization("admin")
            .WithSummary("Removes a backup server from Jarvis and deletes its stored token.");
    }

    private static async Task<Ok<PbsServerList>> ListAsync(PbsRegistry registry, CancellationToken cancellationToken)
    {
        var connections = await registry.ListWithDemoAsync(cancellationToken);
        var states = await Task.WhenAll(connections.Select(c => c.GetStateAsync(cancellationToken)));
        return TypedResults.Ok(new PbsServerList([.. states.Select(state => state.ToView())]));
    }

    private static async Task<Results<Ok<PbsSnapshotPage>, ProblemHttpResult>> ListSnapshotsAsync(
        string key,
        [MaxLength(64)] string datastore,
        [MaxLength(256)] string? ns,
        [MaxLength(100)] string? search,
        bool? failed,
        [Range(1, MaxSnapshots)] int? limit,
        PbsRegistry registry,
        CancellationToken cancellationToken
    )
    {
        if (await registry.FindAsync(key, cancellationToken) is not { } connection)
        {
            return PbsEditor.Unknown(key).ToProblem();
        }

        var state = (await connection.GetStateAsync(cancellationToken)).GetNamespace(datastore, ns);
        if (state.Error is { } error)
        {
            return new ApiError(StatusCodes.Status502BadGateway, "PBS_UNREADABLE", error).ToProblem();
        }

        var verification = failed is true ? PbsVerification.Failed : (PbsVerification?)null;
        return TypedResults.Ok(PbsViews.ListSnapshots(state, search?.Trim(), verification, limit ?? 100));
    }

    private static async Task<Results<Ok<PbsServerView>, ProblemHttpResult>> RefreshAsync(
        string key,
        PbsRegistry registry,
        CancellationToken cancellationToken
    ) =>
        await registry.FindAsync(key, cancellationToken) is { } connection
            ? TypedResults.Ok((await connection.GetFreshStateAsync(cancellationToken)).ToView())
            : PbsEditor.Unknown(key).ToProblem();

    private static async Task<Results<Ok<PbsProbeResponse>, ProblemHttpResult>> ProbeAsync(
        ProbeRequest request,
        PbsConnectionTester tester,
        CancellationToken cancellationToken
    )
    {
        var probed = await tester.ProbeAsync(request.Address, cancellationToken);
        return probed.Value is { } response ? TypedResults.Ok(response) : probed.Error!.ToProblem();
    }

    private static async Task<Results<Created<PbsServerView>, ProblemHttpResult>> AddAsync(
        PbsServerRequest request,
        PbsEditor editor,
        ClaimsPrincipal user,
        CancellationToken cancellationToken
    )
    {
        var saved = await editor.SaveAsync(null, request, null, user.Identity!.Name!, cancellationToken);
        if (saved.Value is not { } connection)
        {
            return saved.Error!.ToProblem();
        }

        var state = await connection.GetStateAsync(cancellationToken);
        return TypedResults.Created($"/api/pbs/{state.Key}/settings", state.ToView());
    }

    private static async Task<Results<Ok<PbsServerSettings>, ProblemHttpResult>> GetSettingsAsync(
        string key,
        PbsRegistry registry,
        VersionHeaders versions,
        CancellationToken cancellationToken
    )
    {
        if (await registry.FindAsync(key, cancellationToken) is not { Settings: var settings } connection)
        {
            return PbsEditor.Unknown(key).ToProblem();
        }

        versions.SendETag(connection.Version);
        var tokenId = connection.Token is { } token ? PbsConnectionTester.GetTokenId(token) : null;
        return TypedResults.Ok(
            new PbsServerSettings(
                settings.Name,
                ProxmoxAddress.Format(settings.Address),
                settings.Fingerprint,
                tokenId,
                settings.MayBeOffline,
                tokenId is null ? [] : PbsPrivileges.GetGrantCommands(tokenId, connection.State.MissingPrivileges)
            )
        );
    }

    private static async Task<Results<Ok<PbsServerView>, ProblemHttpResult>> ChangeAsync(
        string key,
        PbsServerRequest request,
        PbsEditor editor,
        VersionHeaders versions,
        ClaimsPrincipal user,
        CancellationToken cancellationToken
    )
    {
        var saved = await editor.SaveAsync(key, request, versions.IfMatch, user.Identity!.Name!, cancellationToken);
        if (saved.Failed)
        {
            return saved.Error.ToProblem();
        }

        versions.SendETag(saved.Value.Version);
        return TypedResults.Ok((await saved.Value.GetStateAsync(cancellationToken)).ToView());
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> RemoveAsync(
        string key,
        PbsEditor editor,
        VersionHeaders versions,
        ClaimsPrincipal user,
        CancellationToken cancellationToken
    ) =>
        await editor.RemoveAsync(key, versions.IfMatch, user.Identity!.Name!, cancellationToken) is { } error
            ? error.ToProblem()
            : TypedResults.NoContent();
}
