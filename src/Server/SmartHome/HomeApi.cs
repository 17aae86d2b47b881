using System.ComponentModel.DataAnnotations;
using System.Security.Claims;
using System.Text.Json;
using System.Text.Json.Serialization;
using Jarvis.Server.Cluster;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Jarvis.Server.SmartHome;

/// <summary>Where Home Assistant is, and a long-lived access token of it.</summary>
public sealed record ConnectHomeRequest(
    [property: Required, StringLength(300)] string Address,
    [property: Required, StringLength(2_000)] string Token
);

/// <summary>How the house is set up. The address is null while there is none; of the token nothing is told.</summary>
public sealed record HomeSetupView(HomeLinkView Link, Uri? Address, string Unit, HomeSettings Settings);

/// <summary>The first of the entities that fit, and how many do.</summary>
public sealed record EntityPage(IReadOnlyList<ThingView> Items, int Total);

internal static class HomeApi
{
    private const int LongestBody = 256 * 1024;

    public static void MapHome(this IEndpointRouteBuilder app)
    {
        var api = app.MapGroup("/api/home").WithTags("Home").WithMetadata(new RequestSizeLimitAttribute(LongestBody));
        var look = api.MapGroup("").RequireAuthorization("viewer");
        look.MapGet("/", (House house, HomeStore store, PresenceWatch presence) =>
                TypedResults.Ok(Now(house.Now, store.Settings, presence.People))
            )
            .WithSummary("The house: thermostats, locks, what else is exposed, and who is there.");
        look.MapGet("/presence", HistoryAsync)
            .ProducesProblem(503)
            .WithSummary("Who came and went in the last days, the newest first.");
        api.MapGet(
                "/settings",
                async Task<Results<Ok<HomeSetupView>, ProblemHttpResult>> (
                    HomeDesk desk,
                    CancellationToken cancellationToken
                ) => Answer(await desk.ReadAsync(cancellationToken))
            )
            .RequireAuthorization("operator")
            .ProducesProblem(503)
            .WithSummary("How the house is set up.");
        var write = api.MapGroup("").RequireAuthorization("admin").ProducesProblem(400).ProducesProblem(503);
        write
            .MapGet("/entities", (HomeDesk desk, [StringLength(100)] string? text) =>
                TypedResults.Ok(desk.Search(text))
            )
            .WithSummary("Entities of Home Assistant to choose from.");
        write
            .MapPut("/connection", ConnectAsync)
            .ProducesProblem(422)
            .WithSummary("Tries a Home Assistant, and keeps it when it answers.");
        write
            .MapDelete("/connection", DisconnectAsync)
            .WithSummary("Lets go of Home Assistant and deletes its token here.");
        write
            .MapPut("/settings", SetAsync)
            .ProducesProblem(409)
            .WithSummary("Sets what is exposed, within which bounds, and who lives there.");
    }

    private static HomeView Now(HouseNow now, HomeSettings settings, IReadOnlyList<PersonView> people) =>
        new(
            now.Link,
            now.Unit,
            Views.Thermostats(settings, now),
            Views.Locks(settings, now),
            Views.Things(settings, now),
            people,
            settings.Presence.On
        );

    private static async Task<Results<Ok<IReadOnlyList<PresenceRow>>, ProblemHttpResult>> HistoryAsync(
        PresenceStore store,
        TimeProvider time,
        [Range(1, 365)] int? days,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return TypedResults.Ok(
                await store.ReadAsync(null, time.GetUtcNow().AddDays(-(days ?? 7)), cancellationToken)
            );
        }
        catch (Microsoft.Data.Sqlite.SqliteException e)
        {
            return TypedResults.Problem(
                $"Who came and went cannot be read: {e.Message}",
                statusCode: StatusCodes.Status503ServiceUnavailable
            );
        }
    }

    private static async Task<Results<Ok<HomeSetupView>, ProblemHttpResult>> ConnectAsync(
        ConnectHomeRequest request,
        HomeDesk desk,
        ClaimsPrincipal user,
        CancellationToken cancellationToken
    ) => Answer(await desk.ConnectAsync(request, NameOf(user), cancellationToken));

    private static async Task<Results<Ok<HomeSetupView>, ProblemHttpResult>> DisconnectAsync(
        HomeDesk desk,
        ClaimsPrincipal user,
        CancellationToken cancellationToken
    ) => Answer(await desk.DisconnectAsync(NameOf(user), cancellationToken));

    private static async Task<Results<Ok<HomeSetupView>, ProblemHttpResult>> SetAsync(
        HomeSettings settings,
        HomeDesk desk,
        ClaimsPrincipal user,
        CancellationToken cancellationToken
    ) => Answer(await desk.SetAsync(settings, NameOf(user), cancellationToken));

    private static Results<Ok<HomeSetupView>, ProblemHttpResult> Answer(Outcome<HomeSetupView> outcome) =>
        outcome.Value is { } value ? TypedResults.Ok(value) : outcome.Refused!.ToProblem();

    private static string NameOf(ClaimsPrincipal user) => user.FindFirst("sub")?.Value ?? "unknown";
}

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web, UseStringEnumConverter = true)]
[JsonSerializable(typeof(HomeView))]
[JsonSerializable(typeof(HomeSetupView))]
[JsonSerializable(typeof(ConnectHomeRequest))]
[JsonSerializable(typeof(EntityPage))]
[JsonSerializable(typeof(IReadOnlyList<PresenceRow>))]
internal sealed partial class HomeJson : JsonSerializerContext;
