using System.Security.Claims;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Jarvis.Monitoring.Problems;

/// <summary>The <c>/api/service-checks</c> endpoints.</summary>
internal static class ServiceChecksApi
{
    // An API key may be in the hands of a model.
    private static readonly ApiError SignInRequired = ApiError.Forbidden(
        "SERVICE_CHECK_ADMIN",
        "Only a signed-in administrator can change service checks. An API key cannot."
    );

    public static void MapServiceChecksApi(this IEndpointRouteBuilder app)
    {
        var checks = app.MapGroup("/api/service-checks")
            .WithTags("Monitoring")
            .AddEndpointFilter(AlertsApi.HandleStoreErrorsAsync)
            .WithMetadata(new RequestSizeLimitAttribute(16 * 1024))
            .ProducesProblem(404)
            .ProducesProblem(503);
        checks
            .MapGet("", ListAsync)
            .RequireAuthorization("viewer")
            .AllowScoped()
            .WithSummary("Lists service checks with their latest results, failing first.");
        checks
            .MapGet("/{id}/history", GetHistoryAsync)
            .RequireAuthorization("viewer")
            .AllowScoped()
            .WithSummary("Returns the hourly results and status changes of a service check.");
        checks
            .MapPost("/{id}/run", RunAsync)
            .RequireAuthorization("operator")
            .AllowScoped()
            .ProducesProblem(409)
            .WithSummary("Runs a service check now.");
        checks
            .MapPost("", CreateAsync)
            .RequireAuthorization("admin")
            .ProducesProblem(400)
            .ProducesProblem(409)
            .WithSummary("Adds a service check to a guest.");
        checks
            .MapPut("/{id}", UpdateAsync)
            .RequireAuthorization("admin")
            .ProducesProblem(400)
            .ProducesProblem(409)
            .WithSummary("Replaces the settings of a service check.");
        checks
            .MapDelete("/{id}", DeleteAsync)
            .RequireAuthorization("admin")
            .WithSummary("Deletes a service check and its history.");
    }

    private static async Task<Results<Ok<ServiceCheckList>, ProblemHttpResult>> ListAsync(
        string? cluster,
        int? vmid,
        LiveClusters clusters,
        ServiceCheckReader reader,
        ClaimsPrincipal user,
        ICallerResolver callers,
        CancellationToken cancellationToken
    )
    {
        var selected = clusters.All;
        if (!string.IsNullOrEmpty(cluster))
        {
            var (match, lookupError) = ClusterApi.Find(clusters, cluster);
            if (match is null)
            {
                return lookupError!.ToProblem();
            }

            selected = [match];
        }

        var items = await reader.ListAsync(selected, vmid, CanSeeSettings(user, callers), cancellationToken);
        return TypedResults.Ok(new ServiceCheckList(items));
    }

    private static async Task<Results<Ok<ServiceCheckHistory>, ProblemHttpResult>> GetHistoryAsync(
        string id,
        ServiceCheckReader reader,
        ServiceCheckHistoryStore history,
        CancellationToken cancellationToken
    ) =>
        await reader.FindAsync(id, cancellationToken) is null
            ? ServiceCheckRegistry.NotFound.ToProblem()
            : TypedResults.Ok(await history.ReadAsync(id, cancellationToken));

    private static async Task<Results<Ok<ServiceCheckItem>, ProblemHttpResult>> RunAsync(
        string id,
        ServiceCheckReader reader,
        ServiceCheckRunner runner,
        ClaimsPrincipal user,
        ICallerResolver callers,
        CancellationToken cancellationToken
    )
    {
        if (await reader.FindAsync(id, cancellationToken) is not { } check)
        {
            return ServiceCheckRegistry.NotFound.ToProblem();
        }

        if (!check.Settings.Enabled)
        {
            return ApiError.Conflict("SERVICE_CHECK_PAUSED", "The check is paused. Resume it first.").ToProblem();
        }

        await runner.RunCheckAsync(check, probeIfStopped: false, cancellationToken);
        return TypedResults.Ok(reader.Describe(check, CanSeeSettings(user, callers)));
    }

    private static async Task<Results<Created<ServiceCheckItem>, ProblemHttpResult>> CreateAsync(
        CreateServiceCheckRequest request,
        LiveClusters clusters,
        ServiceCheckRegistry registry,
        ServiceCheckReader reader,
        EventLog events,
        ClaimsPrincipal user,
        ICallerResolver callers,
        CancellationToken cancellationToken
    )
    {
        if (callers.ResolveOperator(user) is not { } caller)
        {
            return SignInRequired.ToProblem();
        }

        var lookup = MonitorApi.FindCluster(clusters, request.Cluster);
        if (lookup.Value is not { } cluster)
        {
            return lookup.Error!.ToProblem();
        }

        if (cluster.Current.Guest(request.Vmid) is not { Template: false })
        {
            return ApiError
                .NotFound("GUEST_UNKNOWN", $"{cluster.Entry.Name} has no guest {request.Vmid}, or it is a template.")
                .ToProblem();
        }

        var added = await registry.AddAsync(cluster.Key, request.Vmid, request.Settings, cancellationToken);
        if (added.Value is not { } check)
        {
            return added.Error!.ToProblem();
        }

        PostEvent(events, clusters, check.Definition, caller.User, "added");
        return TypedResults.Created((string?)null, reader.Describe(check, includeSettings: true));
    }

    private static async Task<Results<Ok<ServiceCheckItem>, ProblemHttpResult>> UpdateAsync(
        string id,
        ServiceCheckSettings settings,
        VersionHeaders versions,
        ServiceCheckRegistry registry,
        ServiceCheckReader reader,
        LiveClusters clusters,
        EventLog events,
        ClaimsPrincipal user,
        ICallerResolver callers,
        CancellationToken cancellationToken
    )
    {
        if (callers.ResolveOperator(user) is not { } caller)
        {
            return SignInRequired.ToProblem();
        }

        var updated = await registry.UpdateAsync(id, settings, versions.IfMatch, cancellationToken);
        if (updated.Value is not { } check)
        {
            return updated.Error!.ToProblem();
        }

        PostEvent(events, clusters, check.Definition, caller.User, "changed");
        versions.SendETag(check.Version);
        return TypedResults.Ok(reader.Describe(check, includeSettings: true));
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> DeleteAsync(
        string id,
        ServiceCheckRegistry registry,
        LiveClusters clusters,
        EventLog events,
        ClaimsPrincipal user,
        ICallerResolver callers,
        CancellationToken cancellationToken
    )
    {
        if (callers.ResolveOperator(user) is not { } caller)
        {
            return SignInRequired.ToProblem();
        }

        if (await registry.DeleteAsync(id, cancellationToken) is not { } deleted)
        {
            return ServiceCheckRegistry.NotFound.ToProblem();
        }

        PostEvent(events, clusters, deleted, caller.User, "deleted");
        return TypedResults.NoContent();
    }

    private static bool CanSeeSettings(ClaimsPrincipal user, ICallerResolver callers) =>
        user.IsInRole("admin") && callers.ResolveOperator(user) is not null;

    private static void PostEvent(
        EventLog events,
        LiveClusters clusters,
        ServiceCheck check,
        string user,
        string verb
    ) =>
        events.TryPost(
            new()
            {
                Type = "monitor.check",
                Severity = Severity.Info,
                Source = Source.User,
                Actor = user,
                Cluster = check.Cluster,
                Target = ResourceRef.Guest(check.Vmid),
                Summary =
                    $"{user} {verb} the service check '{check.Settings.Name}' of "
                    + $"{ResourceRef.Guest(check.Vmid).Describe(clusters.Find(check.Cluster)?.Current)}.",
            }
        );
}
