using System.Security.Claims;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Jarvis.Integrations.Clusters;

internal static class ActivityApi
{
    public static void MapActivityApi(this IEndpointRouteBuilder app)
    {
        var activity = app.MapGroup("/api/activity").WithTags("Cluster").RequireAuthorization("viewer");
        activity
            .MapGet("", ReadAsync)
            .AllowScoped()
            .WithSummary("Lists events as sentences, one row per action, newest first. The filters select events.");
        activity
            .MapGet("/task-actors", ListTaskActorsAsync)
            .AllowScoped()
            .WithSummary("Lists the Proxmox tasks that Jarvis started recently, each with the user behind it.");
    }

    private static async Task<Results<Ok<ActivityPage>, ProblemHttpResult>> ReadAsync(
        ActivityFeed feed,
        [AsParameters] EventFilter filter,
        ClaimsPrincipal user,
        CancellationToken cancellationToken
    )
    {
        var (query, error) = filter.ToQuery();
        if (query is null)
        {
            return error!.ToProblem();
        }

        try
        {
            return TypedResults.Ok(await feed.ReadAsync(query, EventAudience.From(user), cancellationToken));
        }
        catch (EventLogUnavailableException)
        {
            return EventsApi.Unavailable();
        }
    }

    private static async Task<Results<Ok<IReadOnlyList<TaskActor>>, ProblemHttpResult>> ListTaskActorsAsync(
        ActivityFeed feed,
        ClaimsPrincipal user,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return TypedResults.Ok(await feed.ListTaskActorsAsync(EventAudience.From(user), cancellationToken));
        }
        catch (EventLogUnavailableException)
        {
            return EventsApi.Unavailable();
        }
    }
}
