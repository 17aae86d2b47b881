using System.ComponentModel.DataAnnotations;
using System.Security.Claims;
using System.Text.Json;
using System.Text.Json.Serialization;
using Jarvis.Platform.Core;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Jarvis.Integrations.Home;

/// <summary>The address of Home Assistant and a long-lived access token. Null keeps the token for the same address.</summary>
public sealed record ConnectHomeRequest(
    [property: Required, StringLength(300)] string Address,
    [property: StringLength(2_000)] string? Token = null
);

/// <summary>
/// The smart home configuration. The address is null if Home Assistant is not connected. The token is never returned.
/// <c>ConnectionVersion</c> is for <c>If-Match</c> when the connection is changed.
/// </summary>
public sealed record HomeSetupView(
    HomeLinkView Link,
    Uri? Address,
    string Unit,
    HomeSettings Settings,
    long ConnectionVersion
);

/// <summary>The first matching entities and the total number of matches.</summary>
public sealed record EntityPage(IReadOnlyList<HomeEntityView> Items, int Total);

internal static class HomeApi
{
    private const int MaxBodyBytes = 256 * 1024;

    public static void MapHome(this IEndpointRouteBuilder app)
    {
        var api = app.MapGroup("/api/home")
            .WithTags("Home")
            .AddEndpointFilter(new StorageErrorFilter("the smart home data"))
            .WithMetadata(new RequestSizeLimitAttribute(MaxBodyBytes));
        var read = api.MapGroup("").RequireAuthorization("viewer");
        read.MapGet("/", (HomeAssistantStateWorker stateWorker, HomeSettingsStore store, PresenceTracker presence) =>
                TypedResults.Ok(CreateView(stateWorker.Current, store.Settings, presence.People))
            )
            .WithSummary("Gets the smart home state: thermostats, locks, other exposed entities and presence.");
        read.MapGet("/presence", GetPresenceHistoryAsync)
            .ProducesProblem(503)
            .WithSummary("Lists recent arrivals and departures, newest first.");
        api.MapGet(
                "/settings",
                async (HomeSettingsService service, VersionHeaders versions, CancellationToken cancellationToken) =>
                    TypedResults.Ok(versions.SendETag(await service.GetAsync(cancellationToken)))
            )
            .RequireAuthorization("operator")
            .ProducesProblem(503)
            .WithSummary("Gets the smart home settings.");
        var write = api.MapGroup("").RequireAuthorization("admin").ProducesProblem(400).ProducesProblem(503);
        write
            .MapGet("/entities", (HomeSettingsService service, [StringLength(100)] string? text) =>
                TypedResults.Ok(service.Search(text))
            )
            .WithSummary("Searches the Home Assistant entities that can be exposed.");
        write
            .MapPut("/connection", ConnectAsync)
            .ProducesProblem(422)
            .WithSummary("Tests and saves the Home Assistant connection.");
        write
            .MapPost("/connection/test", async (HomeAssistantEditor editor, CancellationToken cancellationToken) =>
                (await editor.TestCurrentAsync(cancellationToken)).ToHttpResult()
            )
            .ProducesProblem(409)
            .ProducesProblem(422)
            .WithSummary("Tests the saved Home Assistant connection.");
        write
            .MapDelete("/connection", DisconnectAsync)
            .WithSummary("Disconnects from Home Assistant and deletes the stored token.");
        write
            .MapPut("/settings", UpdateSettingsAsync)
            .CheckReferences<HomeReferences, HomeSettings>()
            .ProducesProblem(409)
            .WithSummary("Sets the exposed entities, the temperature limits and the residents.");
    }

    private static HomeView CreateView(HomeSnapshot state, HomeSettings settings, IReadOnlyList<PersonView> people) =>
        new(
            state.Link,
            state.Unit,
            HomeViewMapper.Thermostats(settings, state),
            HomeViewMapper.Locks(settings, state),
            HomeViewMapper.OtherEntities(settings, state),
            people,
            settings.Presence.On
        );

    private static async Task<Ok<IReadOnlyList<PresenceRow>>> GetPresenceHistoryAsync(
        PresenceStore store,
        TimeProvider time,
        [Range(1, 365)] int? days,
        CancellationToken cancellationToken
    ) => TypedResults.Ok(await store.ReadAsync(null, time.GetUtcNow().AddDays(-(days ?? 7)), cancellationToken));

    private static async Task<Results<Ok<HomeSetupView>, ProblemHttpResult>> ConnectAsync(
        ConnectHomeRequest request,
        HomeAssistantEditor editor,
        HomeSettingsService service,
        VersionHeaders versions,
        ClaimsPrincipal user,
        CancellationToken cancellationToken
    )
    {
        var saved = await editor.SaveAsync("", request, versions.IfMatch, GetUserName(user), cancellationToken);
        return saved.Failed ? saved.Error.ToProblem() : await GetConnectionViewAsync(service, versions);
    }

    private static async Task<Results<Ok<HomeSetupView>, ProblemHttpResult>> DisconnectAsync(
        HomeAssistantEditor editor,
        HomeSettingsService service,
        VersionHeaders versions,
        ClaimsPrincipal user,
        CancellationToken cancellationToken
    ) =>
        await editor.RemoveAsync("", versions.IfMatch, GetUserName(user), cancellationToken) is { } error
            ? error.ToProblem()
            : await GetConnectionViewAsync(service, versions);

    private static async Task<Ok<HomeSetupView>> GetConnectionViewAsync(
        HomeSettingsService service,
        VersionHeaders versions
    )
    {
        var view = (await service.GetAsync(CancellationToken.None)).Value;
        versions.SendETag(view.ConnectionVersion);
        return TypedResults.Ok(view);
    }

    private static async Task<Results<Ok<HomeSetupView>, ProblemHttpResult>> UpdateSettingsAsync(
        HomeSettings settings,
        HomeSettingsService service,
        VersionHeaders versions,
        ClaimsPrincipal user,
        CancellationToken cancellationToken
    ) =>
        await service.UpdateAsync(settings, versions.IfMatch, GetUserName(user), cancellationToken) is { } error
            ? error.ToProblem()
            : TypedResults.Ok(versions.SendETag(await service.GetAsync(CancellationToken.None)));

    private static string GetUserName(ClaimsPrincipal user) => user.FindFirst("sub")?.Value ?? "unknown";
}

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web, UseStringEnumConverter = true)]
[JsonSerializable(typeof(DemoHomeSettings))]
[JsonSerializable(typeof(HomeAssistantSettings))]
[JsonSerializable(typeof(HomeLinkView))]
[JsonSerializable(typeof(HomeSettings))]
[JsonSerializable(typeof(LockView))]
[JsonSerializable(typeof(PersonView))]
[JsonSerializable(typeof(PresenceSettings))]
internal sealed partial class HomeJson : JsonSerializerContext;
