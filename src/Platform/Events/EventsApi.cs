using System.Security.Claims;
using System.Text.Json;
using System.Text.Json.Serialization;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Jarvis.Platform.Events;

/// <summary>
/// A page of events, newest first. Pass <c>next</c> as <c>before</c> to get the next page. <c>newest</c> is the ID of
/// the last event in the log when the page was read.
/// </summary>
public sealed record EventPageView(IReadOnlyList<EventView> Items, long? Next, long Newest)
{
    public static EventPageView From(EventPage page) =>
        new([.. page.Items.Select(EventView.From)], page.Next, page.Newest);
}

/// <summary>One event as JSON.</summary>
public sealed record EventView(
    long Id,
    DateTimeOffset At,
    string Type,
    Severity Severity,
    Source Source,
    string? Actor,
    string? Cluster,
    string? Node,
    string? Target,
    string Summary,
    JsonElement? Data,
    string? Correlation
)
{
    public static EventView From(EventRow row) =>
        new(
            row.Id,
            row.At,
            row.Event.Type,
            row.Event.Severity,
            row.Event.Source,
            row.Event.Actor,
            row.Event.Cluster,
            row.Event.Node,
            row.Event.Target,
            row.Event.Summary,
            row.Event.Data,
            row.Event.Correlation
        );
}

public static class EventsApi
{
    /// <summary>
    /// Maps the event endpoints. Reading uses the group's policy; verifying the hash chain requires
    /// <paramref name="adminPolicy"/>.
    /// </summary>
    public static RouteGroupBuilder MapEvents(this RouteGroupBuilder group, string adminPolicy = "admin")
    {
        group.MapGet("/events", ReadAsync).AllowScoped().WithName("ReadEvents").WithSummary("Events, newest first");
        group
            .MapGet("/events/verify", VerifyAsync)
            .WithName("VerifyEvents")
            .WithSummary("Check the hash chain of all events")
            .RequireAuthorization(adminPolicy);
        return group;
    }

    private static async Task<Results<Ok<EventPageView>, ProblemHttpResult>> ReadAsync(
        EventLog events,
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

        query = query with { Audience = EventAudience.From(user) };
        try
        {
            return TypedResults.Ok(EventPageView.From(await events.ReadAsync(query, cancellationToken)));
        }
        catch (EventLogUnavailableException)
        {
            return Unavailable();
        }
    }

    private static async Task<Results<Ok<VerifyResult>, ProblemHttpResult>> VerifyAsync(
        EventLog events,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return TypedResults.Ok(await events.VerifyAsync(cancellationToken));
        }
        catch (EventLogUnavailableException)
        {
            return Unavailable();
        }
    }

    internal static ProblemHttpResult Unavailable() =>
        ApiError
            .Unavailable("EVENTS_UNAVAILABLE", "The event log cannot be read. See the server log for the cause.")
            .ToProblem();
}

/// <summary>The query string of <c>GET /api/events</c>.</summary>
internal sealed record EventFilter
{
    public int? Limit { get; init; }
    public long? Before { get; init; }
    public long? After { get; init; }
    public string? Type { get; init; }
    public string? Severity { get; init; }
    public string? Source { get; init; }
    public string? Target { get; init; }
    public string? Cluster { get; init; }

    /// <summary>When filtering by cluster, also returns events that belong to no cluster.</summary>
    public bool? General { get; init; }
    public string? Node { get; init; }
    public string? Correlation { get; init; }
    public DateTimeOffset? From { get; init; }
    public DateTimeOffset? To { get; init; }

    /// <summary>Converts the filter to a query. Returns an error message, or null if the filter is valid.</summary>
    public Result<EventQuery, ApiError> ToQuery()
    {
        var query = new EventQuery
        {
            Limit = Limit ?? 100,
            Before = Before,
            After = After,
            Type = Type,
            Target = Target,
            Cluster = Cluster,
            IncludeServerEvents = General is true,
            Node = Node,
            Correlation = Correlation,
            From = From,
            To = To,
        };
        if (Limit is < 1 or > EventQuery.MaxLimit)
        {
            return Invalid($"limit must be 1 to {EventQuery.MaxLimit}.");
        }

        if (Severity is not null)
        {
            if (
                !Enum.TryParse<Severity>(Severity, ignoreCase: true, out var minSeverity)
                || !Enum.IsDefined(minSeverity)
            )
            {
                return Invalid("severity must be info, warning, error or critical. It sets the minimum severity.");
            }

            query = query with { MinSeverity = minSeverity };
        }

        if (Source is not null)
        {
            if (!Enum.TryParse<Source>(Source, ignoreCase: true, out var source) || !Enum.IsDefined(source))
            {
                return Invalid("source must be monitor, user, assistant, system or mcp.");
            }

            query = query with { Source = source };
        }

        return query;

        static ApiError Invalid(string detail) => ApiError.BadRequest("EVENTS_FILTER", detail);
    }
}

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web)]
[JsonSerializable(typeof(TruncatedData))]
internal sealed partial class EventsJson : JsonSerializerContext;
