using System.Net;
using System.Security.Claims;
using Jarvis.Server.Cluster;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;
using Microsoft.Data.Sqlite;

namespace Jarvis.Server.SmartHome;

/// <summary><c>/api/cameras</c>: what cameras see and saw, for whoever may look; their settings for administrators.</summary>
internal static class CamerasApi
{
    private const int LongestBody = 64 * 1024;
    private const int PageLength = 50;

    public static void MapCameras(this WebApplication app)
    {
        var api = app.MapGroup("/api/cameras")
            .WithTags("Cameras")
            .WithMetadata(new RequestSizeLimitAttribute(LongestBody));
        var read = api.MapGroup("").RequireAuthorization("viewer").ProducesProblem(404).ProducesProblem(502);
        read.MapGet("/", NowAsync).WithSummary("The cameras, and where their pictures are.");
        read.MapGet("/events", SeenAsync).WithSummary("What the cameras saw, the newest first.");
        read.MapGet("/faces", FacesAsync)
            .WithSummary("Who is known and where they were last, and who was not recognised.");
        app.Services.GetRequiredService<CameraMedia>().Map(read);
        var settings = api.MapGroup("/settings")
            .RequireAuthorization("admin")
            .ProducesProblem(400)
            .ProducesProblem(503);
        settings.MapGet("/", SettingsAsync).WithSummary("How Frigate is reached, and what is told of its cameras.");
        settings
            .MapPut("/nvr", SetUpAsync)
            .ProducesProblem(422)
            .WithSummary("Watches the cameras of a Frigate, once it answers.");
        settings.MapDelete("/nvr", ForgetAsync).WithSummary("Watches it no longer, and deletes its passwords.");
        settings
            .MapPut("/rules", RuleAsync)
            .WithSummary("Sets what people are told of, and which pictures may leave the house.");
    }

    public static ProblemHttpResult Refused(NvrException e) =>
        new Refusal(
            e.Status is HttpStatusCode.NotFound or HttpStatusCode.TooManyRequests
                ? (int)e.Status
                : StatusCodes.Status502BadGateway,
            e.Status is HttpStatusCode.NotFound ? "CAMERA_NOTHING" : "CAMERAS_SILENT",
            e.Message
        ).ToProblem();

    private static async Task<Results<Ok<CamerasView>, ProblemHttpResult>> NowAsync(
        Cameras cameras,
        CameraStore store,
        CameraViewers viewers,
        ClaimsPrincipal user,
        CancellationToken cancellationToken
    )
    {
        var now = cameras.Now;
        return await AnswerAsync(async () =>
            new CamerasView(
                now.IsSetUp,
                now.IsSimulated,
                now.Version,
                now.Trouble,
                now.IsTold,
                Shown(now, await store.RulesAsync(cancellationToken), user, viewers)
            )
        );
    }

    private static async Task<Results<Ok<DetectionPage>, ProblemHttpResult>> SeenAsync(
        string? camera,
        string? label,
        string? name,
        DateTimeOffset? before,
        Cameras cameras,
        CameraViewers viewers,
        ClaimsPrincipal user,
        CancellationToken cancellationToken
    ) =>
        await AnswerAsync(async () =>
        {
            var seen = await cameras.SeenAsync(
                new()
                {
                    Camera = camera,
                    Label = label,
                    Names = name is null ? null : [name],
                    Before = before,
                    Limit = PageLength,
                },
                cancellationToken
            );
            return new DetectionPage(
                [.. seen.Select(s => Cameras.Shown(s, user, viewers))],
                seen.Count < PageLength ? null : seen[^1].Start
            );
        });

    private static async Task<Results<Ok<FacesView>, ProblemHttpResult>> FacesAsync(
        Cameras cameras,
        CameraViewers viewers,
        ClaimsPrincipal user,
        CancellationToken cancellationToken
    ) => await AnswerAsync(() => cameras.FacesAsync(seen => Cameras.Shown(seen, user, viewers), cancellationToken));

    private static async Task<Results<Ok<CameraSettingsView>, ProblemHttpResult>> SettingsAsync(
        Cameras cameras,
        CameraStore store,
        CameraSecrets secrets,
        CameraViewers viewers,
        ClaimsPrincipal user,
        CancellationToken cancellationToken
    ) =>
        await AnswerAsync(async () =>
        {
            var (place, rules, now) = (
                await store.PlaceAsync(cancellationToken),
                await store.RulesAsync(cancellationToken),
                cameras.Now
            );
            var broker = place?.Broker is { } at
                ? new BrokerView(
                    at.Address.OriginalString,
                    at.User,
                    secrets.Has(CameraSecrets.Broker),
                    at.Fingerprint,
                    at.Topic
                )
                : null;
            return new CameraSettingsView(
                place is null
                    ? null
                    : new(
                        place.Address.OriginalString,
                        place.User,
                        secrets.Has(CameraSecrets.Nvr),
                        place.Fingerprint,
                        broker
                    ),
                rules,
                Shown(now, rules, user, viewers),
                now.IsTold,
                now.BrokerTrouble
            );
        });

    private static async Task<Results<NoContent, ProblemHttpResult>> SetUpAsync(
        NvrRequest request,
        CameraDesk desk,
        ClaimsPrincipal user,
        CancellationToken cancellationToken
    ) => Done(await desk.SetUpAsync(request, NameOf(user), cancellationToken));

    private static async Task<Results<NoContent, ProblemHttpResult>> ForgetAsync(
        CameraDesk desk,
        ClaimsPrincipal user,
        CancellationToken cancellationToken
    ) => Done(await desk.ForgetAsync(NameOf(user), cancellationToken));

    private static async Task<Results<NoContent, ProblemHttpResult>> RuleAsync(
        CameraRules rules,
        CameraDesk desk,
        ClaimsPrincipal user,
        CancellationToken cancellationToken
    ) => Done(await desk.RuleAsync(rules, NameOf(user), cancellationToken));

    private static async Task<Results<Ok<T>, ProblemHttpResult>> AnswerAsync<T>(Func<Task<T>> answer)
    {
        try
        {
            return TypedResults.Ok(await answer());
        }
        catch (NvrException e)
        {
            return Refused(e);
        }
        catch (SqliteException e)
        {
            return new Refusal(
                StatusCodes.Status503ServiceUnavailable,
                "DATABASE_UNAVAILABLE",
                $"What is set about cameras cannot be read: {e.Message}"
            ).ToProblem();
        }
    }

    private static Results<NoContent, ProblemHttpResult> Done(Refusal? refused) =>
        refused is null ? TypedResults.NoContent() : refused.ToProblem();

    private static IReadOnlyList<CameraView> Shown(
        CameraBoard now,
        CameraRules rules,
        ClaimsPrincipal user,
        CameraViewers viewers
    ) =>
        [
            .. now.Cameras.Select(c => new CameraView(
                c.Name,
                c.Title,
                c.Enabled,
                c.Online,
                rules.IsEntrance(c.Name),
                viewers.Sign(user, CameraMedia.StillOf(c.Name)),
                viewers.Sign(user, CameraMedia.LiveOf(c.Name)),
                c.Stream is null ? null : CameraMedia.VideoOf(c.Name),
                c.Stream is null ? null : viewers.Sign(user, CameraMedia.PlaylistOf(c.Name))
            )),
        ];

    private static string NameOf(ClaimsPrincipal user) => user.FindFirst("sub")?.Value ?? "unknown";
}
