using System.ComponentModel.DataAnnotations;
using System.Security.Claims;
using System.Text.Json;
using System.Text.Json.Serialization;
using Jarvis.Server.Cluster;
using Jarvis.Server.Notifications.Channels;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Jarvis.Server.Notifications;

/// <summary>A channel to be added or changed. Of secrets that are there already, those left out stay.</summary>
public sealed record ChannelRequest
{
    [Required]
    public required string Kind { get; init; }

    [Required, StringLength(40, MinimumLength = 1)]
    public required string Name { get; init; }

    /// <summary>By the ids of the kind's fields.</summary>
    public required IReadOnlyDictionary<string, string> Values { get; init; }

    /// <summary>Secrets that are to be dropped.</summary>
    [Length(0, 8)]
    public IReadOnlyList<string> Forget { get; set; } = [];
}

/// <summary>The address that a service outside gave for signs of life; null for none.</summary>
public sealed record HeartbeatRequest([property: StringLength(1_000)] string? Address);

/// <summary>A channel as people see it; of its secrets only the ids.</summary>
public sealed record ChannelView(
    long Id,
    string Kind,
    string Name,
    IReadOnlyDictionary<string, string> Values,
    IReadOnlyList<string> Secrets,
    LastTry? Last
);

public sealed record ChannelKindView(string Kind, string Title, IReadOnlyList<ChannelField> Fields);

public sealed record HeartbeatView(bool IsSet, LastTry? Last);

/// <summary>All there is to set; by the push key a browser knows the messages of this server.</summary>
public sealed record NotificationsView(
    IReadOnlyList<ChannelView> Channels,
    IReadOnlyList<ChannelKindView> Kinds,
    NotificationSettings Settings,
    HeartbeatView Heartbeat,
    string PushKey
);

/// <summary>It took the message, and what it said to it.</summary>
public sealed record ChannelTried(string Said, long Milliseconds);

internal static class NotificationsApi
{
    private const int LongestBody = 64 * 1024;
    private const int PageLength = 50;

    public static void MapNotifications(this IEndpointRouteBuilder app)
    {
        var api = app.MapGroup("/api/notifications")
            .WithTags("Notifications")
            .WithMetadata(new RequestSizeLimitAttribute(LongestBody));
        var read = api.MapGroup("").RequireAuthorization("operator").ProducesProblem(503);
        read.MapGet("/", ReadAsync).WithSummary("Who is told what, by which channels, and whether these work.");
        read.MapGet("/deliveries", ListAsync).WithSummary("What was sent and what waits, the newest first.");
        var write = api.MapGroup("").RequireAuthorization("admin").ProducesProblem(400).ProducesProblem(503);
        write.MapPost("/channels", AddAsync).ProducesProblem(409).WithSummary("Adds a channel.");
        write
            .MapPut("/channels/{id:long}", ChangeAsync)
            .ProducesProblem(404)
            .ProducesProblem(409)
            .WithSummary("Changes a channel.");
        write
            .MapDelete("/channels/{id:long}", RemoveAsync)
            .ProducesProblem(404)
            .WithSummary("Removes a channel and its secrets.");
        write
            .MapPost("/channels/{id:long}/test", TryAsync)
            .ProducesProblem(404)
            .ProducesProblem(422)
            .WithSummary("Sends a message now, and tells what the other side said.");
        write.MapPut("/settings", SetAsync).WithSummary("Sets who is told what, and when.");
        write.MapPut("/heartbeat", WatchAsync).WithSummary("Sets where signs of life go.");
    }

    private static async Task<Results<Ok<NotificationsView>, ProblemHttpResult>> ReadAsync(
        NotificationDesk desk,
        CancellationToken cancellationToken
    ) => Answer(await desk.ReadAsync(cancellationToken));

    private static async Task<Results<Ok<IReadOnlyList<DeliveryView>>, ProblemHttpResult>> ListAsync(
        Outbox outbox,
        long? before,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return TypedResults.Ok(await outbox.ReadAsync(before, PageLength, null, cancellationToken));
        }
        catch (Microsoft.Data.Sqlite.SqliteException e)
        {
            return TypedResults.Problem(
                $"What was sent cannot be read: {e.Message}",
                statusCode: StatusCodes.Status503ServiceUnavailable
            );
        }
    }

    private static async Task<Results<Ok<NotificationsView>, ProblemHttpResult>> AddAsync(
        ChannelRequest request,
        NotificationDesk desk,
        ClaimsPrincipal user,
        HttpRequest http,
        CancellationToken cancellationToken
    ) => Answer(await desk.AddAsync(request, NameOf(user), new($"{http.Scheme}://{http.Host}"), cancellationToken));

    private static async Task<Results<Ok<NotificationsView>, ProblemHttpResult>> ChangeAsync(
        long id,
        ChannelRequest request,
        NotificationDesk desk,
        ClaimsPrincipal user,
        CancellationToken cancellationToken
    ) => Answer(await desk.ChangeAsync(id, request, NameOf(user), cancellationToken));

    private static async Task<Results<Ok<NotificationsView>, ProblemHttpResult>> RemoveAsync(
        long id,
        NotificationDesk desk,
        ClaimsPrincipal user,
        CancellationToken cancellationToken
    ) => Answer(await desk.RemoveAsync(id, NameOf(user), cancellationToken));

    private static async Task<Results<Ok<ChannelTried>, ProblemHttpResult>> TryAsync(
        long id,
        NotificationDesk desk,
        ClaimsPrincipal user,
        CancellationToken cancellationToken
    ) => Answer(await desk.TryAsync(id, NameOf(user), cancellationToken));

    private static async Task<Results<Ok<NotificationsView>, ProblemHttpResult>> SetAsync(
        NotificationSettings settings,
        NotificationDesk desk,
        ClaimsPrincipal user,
        CancellationToken cancellationToken
    ) => Answer(await desk.SetAsync(settings, NameOf(user), cancellationToken));

    private static async Task<Results<Ok<NotificationsView>, ProblemHttpResult>> WatchAsync(
        HeartbeatRequest request,
        NotificationDesk desk,
        ClaimsPrincipal user,
        CancellationToken cancellationToken
    ) => Answer(await desk.WatchAsync(request, NameOf(user), cancellationToken));

    private static Results<Ok<T>, ProblemHttpResult> Answer<T>(Outcome<T> outcome)
        where T : class => outcome.Value is { } value ? TypedResults.Ok(value) : outcome.Refused!.ToProblem();

    private static string NameOf(ClaimsPrincipal user) => user.FindFirst("sub")?.Value ?? "unknown";
}

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web, UseStringEnumConverter = true)]
[JsonSerializable(typeof(NotificationsView))]
[JsonSerializable(typeof(IReadOnlyList<DeliveryView>))]
[JsonSerializable(typeof(ChannelRequest))]
[JsonSerializable(typeof(HeartbeatRequest))]
[JsonSerializable(typeof(ChannelTried))]
[JsonSerializable(typeof(Notice))]
[JsonSerializable(typeof(ToldAlert))]
[JsonSerializable(typeof(ToldIncident))]
[JsonSerializable(typeof(DigestView))]
[JsonSerializable(typeof(Dictionary<string, string>))]
internal sealed partial class NotificationsJson : JsonSerializerContext;
