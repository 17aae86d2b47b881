using System.ComponentModel.DataAnnotations;
using System.Security.Claims;
using System.Text.Json;
using System.Text.Json.Serialization;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Safety;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Jarvis.Integrations.Notifications;

/// <summary>A channel to add or update. Stored secrets that the request omits are kept.</summary>
public sealed record ChannelRequest
{
    [Required]
    public required string Kind { get; init; }

    [Required, StringLength(40, MinimumLength = 1)]
    public required string Name { get; init; }

    /// <summary>The field values, by field ID.</summary>
    public required IReadOnlyDictionary<string, string> Values { get; init; }

    /// <summary>The IDs of stored secrets to delete.</summary>
    [Length(0, 8)]
    public IReadOnlyList<string> Forget { get; set; } = [];

    /// <summary>The user's time zone. With the first channel, it becomes that of all messages, unless one is set.</summary>
    [StringLength(64)]
    public string? TimeZone { get; init; }
}

/// <summary>The heartbeat URL of an external monitoring service. Null disables the heartbeat.</summary>
public sealed record HeartbeatRequest([property: StringLength(1_000)] string? Address);

/// <summary>A channel as shown to users. <c>Secrets</c> contains only field IDs.</summary>
public sealed record ChannelView(
    long Id,
    string Kind,
    string Name,
    IReadOnlyDictionary<string, string> Values,
    IReadOnlyList<string> Secrets,
    LastDeliveryAttempt? Last,
    long Version
);

public sealed record ChannelKindView(string Kind, string Title, IReadOnlyList<ChannelField> Fields);

public sealed record HeartbeatView(bool IsSet, LastDeliveryAttempt? Last);

/// <summary>
/// The complete notification configuration. <c>PushKey</c> is the public key that browsers use to subscribe to Web
/// Push.
/// </summary>
public sealed record NotificationsView(
    IReadOnlyList<ChannelView> Channels,
    IReadOnlyList<ChannelKindView> Kinds,
    NotificationSettings Settings,
    HeartbeatView Heartbeat,
    string PushKey,
    long SettingsVersion
);

/// <summary>The result of a successful test: the service's response and the duration.</summary>
public sealed record ChannelTestResult(string Response, long Milliseconds);

internal static class NotificationsApi
{
    private const int MaxBodyBytes = 64 * 1024;
    private const int PageSize = 50;

    public static void MapNotifications(this IEndpointRouteBuilder app)
    {
        var api = app.MapGroup("/api/notifications")
            .WithTags("Notifications")
            .AddEndpointFilter(new StorageErrorFilter("the notifications"))
            .WithMetadata(new RequestSizeLimitAttribute(MaxBodyBytes));
        var read = api.MapGroup("").RequireAuthorization("operator").ProducesProblem(503);
        read.MapGet("/", ReadAsync)
            .WithSummary("Returns the channels with their status, and the notification settings.");
        read.MapGet("/deliveries", ListAsync).WithSummary("Lists sent and pending deliveries, newest first.");
        var write = api.MapGroup("").RequireAuthorization("admin").ProducesProblem(400).ProducesProblem(503);
        write.MapPost("/channels", AddAsync).ProducesProblem(409).WithSummary("Adds a channel.");
        write
            .MapPut("/channels/{id:long}", ChangeAsync)
            .ProducesProblem(404)
            .ProducesProblem(409)
            .WithSummary("Updates a channel.");
        write
            .MapDelete("/channels/{id:long}", RemoveAsync)
            .ProducesProblem(404)
            .WithSummary("Removes a channel and its secrets.");
        write
            .MapPost("/channels/{id:long}/test", TestAsync)
            .ProducesProblem(404)
            .ProducesProblem(422)
            .WithSummary("Sends a test message and returns the service's response.");
        write
            .MapPut("/settings", SaveSettingsAsync)
            .CheckReferences<NotificationReferences, NotificationSettings>()
            .WithSummary("Sets the routing rules and the schedule of notifications.");
        write.MapPut("/heartbeat", SetHeartbeatAsync).WithSummary("Sets the heartbeat URL.");
    }

    private static async Task<Ok<NotificationsView>> ReadAsync(
        NotificationConfigService configService,
        VersionHeaders versions,
        CancellationToken cancellationToken
    )
    {
        var view = await configService.GetViewAsync(cancellationToken);
        versions.SendETag(view.SettingsVersion);
        return TypedResults.Ok(view);
    }

    private static async Task<Ok<IReadOnlyList<DeliveryView>>> ListAsync(
        NotificationOutbox outbox,
        long? before,
        ClaimsPrincipal user,
        CancellationToken cancellationToken
    )
    {
        var deliveries = await outbox.ListAsync(before, PageSize, null, cancellationToken);
        var reader = EventAudience.From(user);
        return TypedResults.Ok<IReadOnlyList<DeliveryView>>([.. deliveries.Select(d => d.LimitTo(reader))]);
    }

    private static async Task<Results<Ok<NotificationsView>, ProblemHttpResult>> AddAsync(
        ChannelRequest request,
        NotificationConfigService configService,
        ClaimsPrincipal user,
        HttpRequest http,
        CancellationToken cancellationToken
    ) =>
        ToResult(
            await configService.AddAsync(
                request,
                GetUserName(user),
                new($"{http.Scheme}://{http.Host}"),
                cancellationToken
            )
        );

    private static async Task<Results<Ok<NotificationsView>, ProblemHttpResult>> ChangeAsync(
        long id,
        ChannelRequest request,
        NotificationConfigService configService,
        ClaimsPrincipal user,
        VersionHeaders versions,
        CancellationToken cancellationToken
    )
    {
        var saved = await configService.ChangeAsync(
            id,
            request,
            versions.IfMatch,
            GetUserName(user),
            cancellationToken
        );
        if (saved.Value?.Channels.FirstOrDefault(channel => channel.Id == id) is { } changed)
        {
            versions.SendETag(changed.Version);
        }

        return ToResult(saved);
    }

    private static async Task<Results<Ok<NotificationsView>, ProblemHttpResult>> RemoveAsync(
        long id,
        NotificationConfigService configService,
        ClaimsPrincipal user,
        VersionHeaders versions,
        CancellationToken cancellationToken
    ) => ToResult(await configService.RemoveAsync(id, versions.IfMatch, GetUserName(user), cancellationToken));

    private static async Task<Results<Ok<ChannelTestResult>, ProblemHttpResult>> TestAsync(
        long id,
        NotificationConfigService configService,
        ClaimsPrincipal user,
        CancellationToken cancellationToken
    ) => ToResult(await configService.TestAsync(id, GetUserName(user), cancellationToken));

    private static async Task<Results<Ok<NotificationsView>, ProblemHttpResult>> SaveSettingsAsync(
        NotificationSettings settings,
        NotificationConfigService configService,
        ClaimsPrincipal user,
        VersionHeaders versions,
        CancellationToken cancellationToken
    )
    {
        var saved = await configService.SaveSettingsAsync(
            settings,
            versions.IfMatch,
            GetUserName(user),
            cancellationToken
        );
        if (!saved.Failed)
        {
            versions.SendETag(saved.Value.SettingsVersion);
        }

        return ToResult(saved);
    }

    private static async Task<Results<Ok<NotificationsView>, ProblemHttpResult>> SetHeartbeatAsync(
        HeartbeatRequest request,
        NotificationConfigService configService,
        ClaimsPrincipal user
    ) => ToResult(await configService.SetHeartbeatAsync(request, GetUserName(user)));

    private static Results<Ok<T>, ProblemHttpResult> ToResult<T>(Result<T, ApiError> apiResult)
        where T : class => apiResult.Value is { } value ? TypedResults.Ok(value) : apiResult.Error!.ToProblem();

    private static string GetUserName(ClaimsPrincipal user) => user.FindFirst("sub")?.Value ?? "unknown";
}

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web, UseStringEnumConverter = true)]
[JsonSerializable(typeof(Notification))]
[JsonSerializable(typeof(ApprovalEventData))]
[JsonSerializable(typeof(DigestView))]
[JsonSerializable(typeof(ChannelSettings))]
[JsonSerializable(typeof(ChannelStatus))]
[JsonSerializable(typeof(NotificationSettings))]
internal sealed partial class NotificationsJson : JsonSerializerContext;
