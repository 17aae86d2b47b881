using System.Security.Claims;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Jarvis.Maintenance.GuestChanges;

/// <summary>The history of the changes inside a guest. The <c>change_guest</c> tool makes a change.</summary>
internal static class GuestChangesApi
{
    private static readonly ApiError UnknownChange = ApiError.NotFound(
        "GUEST_CHANGE_UNKNOWN",
        "The guest has no such change."
    );

    public static void MapGuestChanges(this IEndpointRouteBuilder app)
    {
        var changes = app.MapGroup("/api/clusters/{key}/guests/{vmid:int}/changes")
            .WithTags("Automation")
            .ProducesProblem(404)
            .ProducesProblem(503);
        changes
            .MapGet("", ListAsync)
            .RequireAuthorization("viewer")
            .AllowScoped()
            .WithSummary("Lists the changes inside a guest, newest first.");
        changes
            .MapGet("/{id:guid}", GetAsync)
            .RequireAuthorization("operator")
            .AllowScoped()
            .WithSummary("A change with its diffs, scripts and output. The output grows while the change runs.");
        changes
            .MapPost("/{id:guid}/passwords", TakePasswordsAsync)
            .RequireAuthorization("operator")
            .AllowScoped()
            .WithSummary("Returns the generated passwords of a change, and deletes them from Jarvis.");
        app.MapGet("/api/guest-changes", FindRunAsync)
            .WithTags("Automation")
            .RequireAuthorization("operator")
            .AllowScoped()
            .WithSummary("Lists the change that the run with an audit ID has started, if any.");
    }

    private static async Task<Ok<GuestChangeList>> FindRunAsync(
        string run,
        LiveClusters clusters,
        GuestChangeStore store,
        CancellationToken cancellationToken
    )
    {
        var stored = await store.FindRunAsync(run, cancellationToken);
        if (stored is null || clusters.Find(stored.Cluster) is not { } cluster)
        {
            return TypedResults.Ok(new GuestChangeList([]));
        }

        // Only the list applies the caller's scope.
        var changes = await store.ListAsync(cluster, stored.Vmid, cancellationToken);
        return TypedResults.Ok(new GuestChangeList(changes.FindAll(change => change.Id == stored.Id)));
    }

    private static async Task<Results<Ok<GuestChangeList>, ProblemHttpResult>> ListAsync(
        string key,
        int vmid,
        LiveClusters clusters,
        GuestChangeStore store,
        ClaimsPrincipal user,
        CancellationToken cancellationToken
    )
    {
        var found = LookupApi.FindGuest(clusters, key, vmid);
        if (found.Failed)
        {
            return found.Error.ToProblem();
        }

        var cluster = found.Value.Cluster;
        var changes = await store.ListAsync(cluster, vmid, cancellationToken);
        var isOperator = user.IsInRole("operator") || user.IsInRole("admin");
        return TypedResults.Ok(
            new GuestChangeList(isOperator ? changes : changes.ConvertAll(change => change.ForViewer()))
        );
    }

    private static async Task<Results<Ok<GuestChangeDetails>, ProblemHttpResult>> GetAsync(
        string key,
        int vmid,
        Guid id,
        LiveClusters clusters,
        GuestChangeStore store,
        CancellationToken cancellationToken
    )
    {
        var found = LookupApi.FindGuest(clusters, key, vmid);
        if (found.Failed)
        {
            return found.Error.ToProblem();
        }

        var cluster = found.Value.Cluster;
        return await store.FindAsync(cluster, vmid, id, cancellationToken) is { } details
            ? TypedResults.Ok(details)
            : UnknownChange.ToProblem();
    }

    private static async Task<Results<Ok<GeneratedPasswordList>, ProblemHttpResult>> TakePasswordsAsync(
        string key,
        int vmid,
        Guid id,
        LiveClusters clusters,
        GuestChangeStore store,
        CancellationToken cancellationToken
    )
    {
        var found = LookupApi.FindGuest(clusters, key, vmid);
        if (found.Failed)
        {
            return found.Error.ToProblem();
        }

        var cluster = found.Value.Cluster;
        if (await store.FindAsync(cluster, vmid, id, cancellationToken) is null)
        {
            return UnknownChange.ToProblem();
        }

        return await store.TakePasswordsAsync(id) is { } passwords
            ? TypedResults.Ok(passwords)
            : ApiError
                .NotFound(
                    "PASSWORDS_GONE",
                    "The passwords were already viewed, or have expired. Read them in the guest's console, or set new ones."
                )
                .ToProblem();
    }
}
