using System.Data.Common;
using System.Net;
using System.Security.Claims;
using Jarvis.Platform.Connections;
using Jarvis.Platform.Core;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Jarvis.Integrations.Cameras;

/// <summary><c>/api/cameras</c>: cameras and detections for viewers, and camera settings for administrators.</summary>
internal static class CamerasApi
{
    private const int MaxBodyBytes = 64 * 1024;
    private const int PageSize = 50;

    public static void MapCameras(this WebApplication app)
    {
        var api = app.MapGroup("/api/cameras")
            .WithTags("Cameras")
            .WithMetadata(new RequestSizeLimitAttribute(MaxBodyBytes));
        var read = api.MapGroup("").RequireAuthorization("viewer").ProducesProblem(404).ProducesProblem(502);
        read.MapGet("/", GetCamerasAsync).WithSummary("Lists the cameras with their image and stream URLs.");
        read.MapGet("/events", GetDetectionsAsync).WithSummary("Lists detections, newest first.");
        read.MapGet("/faces", GetFacesAsync)
            .WithSummary("Lists known faces with their latest detection, and recent unrecognized people.");
        app.Services.GetRequiredService<CameraMediaEndpoints>().Map(read);
        var settings = api.MapGroup("/settings")
            .AddEndpointFilter(new StorageErrorFilter("the camera settings"))
            .RequireAuthorization("admin")
            .ProducesProblem(400)
            .ProducesProblem(503);
        settings
            .MapGet("/", GetSettingsAsync)
            .WithSummary("Gets the Frigate connection settings and the camera rules.");
        settings
            .MapPut("/nvr", ConnectAsync)
            .ProducesProblem(422)
            .WithSummary("Tests and saves the Frigate connection.");
        settings
            .MapPost("/nvr/test", async (FrigateEditor editor, CancellationToken cancellationToken) =>
                (await editor.TestCurrentAsync(cancellationToken)).ToHttpResult()
            )
            .ProducesProblem(409)
            .ProducesProblem(422)
            .WithSummary("Tests the saved Frigate connection.");
        settings
            .MapDelete("/nvr", DisconnectAsync)
            .WithSummary("Disconnects from Frigate and deletes its stored passwords.");
        settings
            .MapPut("/rules", UpdateRulesAsync)
            .CheckReferences<CameraReferences, CameraRules>()
            .WithSummary("Sets the rules for visitor notifications and for sending images outside the local network.");
    }

    public static ProblemHttpResult ToProblem(NvrException e) =>
        new ApiError(
            e.Status is HttpStatusCode.NotFound or HttpStatusCode.TooManyRequests
                ? (int)e.Status
                : StatusCodes.Status502BadGateway,
            e.Status is HttpStatusCode.NotFound ? "CAMERA_NOTHING" : "CAMERAS_SILENT",
            e.Message
        ).ToProblem();

    private static async Task<Results<Ok<CamerasView>, ProblemHttpResult>> GetCamerasAsync(
        CameraQueryService queryService,
        Documents<CameraRules> cameraRules,
        CameraViewerAccess viewers,
        ClaimsPrincipal user,
        CancellationToken cancellationToken
    )
    {
        var status = queryService.Status;
        return await QueryAsync(async () =>
            new CamerasView(
                status.IsConfigured,
                status.IsSimulated,
                status.Version,
                status.Error,
                status.IsMqttActive,
                ToViews(status, await cameraRules.GetAsync(cancellationToken), user, viewers)
            )
        );
    }

    private static async Task<Results<Ok<DetectionPage>, ProblemHttpResult>> GetDetectionsAsync(
        string? camera,
        string? label,
        string? name,
        DateTimeOffset? before,
        CameraQueryService queryService,
        CameraViewerAccess viewers,
        ClaimsPrincipal user,
        CancellationToken cancellationToken
    ) =>
        await QueryAsync(async () =>
        {
            var detections = await queryService.GetDetectionsAsync(
                new()
                {
                    Camera = camera,
                    Label = label,
                    Names = name is null ? null : [name],
                    Before = before,
                    Limit = PageSize,
                },
                cancellationToken
            );
            return new DetectionPage(
                [.. detections.Select(s => CameraQueryService.ToView(s, user, viewers))],
                detections.Count < PageSize ? null : detections[^1].Start
            );
        });

    private static async Task<Results<Ok<FacesView>, ProblemHttpResult>> GetFacesAsync(
        CameraQueryService queryService,
        CameraViewerAccess viewers,
        ClaimsPrincipal user,
        CancellationToken cancellationToken
    ) =>
        await QueryAsync(() =>
            queryService.GetFacesViewAsync(
                detection => CameraQueryService.ToView(detection, user, viewers),
                cancellationToken
            )
        );

    private static async Task<Results<Ok<CameraSettingsView>, ProblemHttpResult>> GetSettingsAsync(
        CameraQueryService queryService,
        ConnectionStore<NvrSettings> store,
        Documents<CameraRules> cameraRules,
        CameraViewerAccess viewers,
        VersionHeaders versions,
        ClaimsPrincipal user,
        CancellationToken cancellationToken
    ) =>
        await QueryAsync(async () =>
        {
            var rules = versions.SendETag(await cameraRules.GetVersionedAsync(cancellationToken));
            var status = queryService.Status;
            return new CameraSettingsView(
                store.Find() is { } connection ? ToView(connection) : null,
                rules,
                ToViews(status, rules, user, viewers),
                status.IsMqttActive,
                status.BrokerError
            );
        });

    private static async Task<Results<NoContent, ProblemHttpResult>> ConnectAsync(
        NvrRequest request,
        FrigateEditor editor,
        VersionHeaders versions,
        ClaimsPrincipal user,
        CancellationToken cancellationToken
    )
    {
        var saved = await editor.SaveAsync("", request, versions.IfMatch, GetUserName(user), cancellationToken);
        if (saved.Failed)
        {
            return saved.Error.ToProblem();
        }

        versions.SendETag(saved.Value.Version);
        return TypedResults.NoContent();
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> DisconnectAsync(
        FrigateEditor editor,
        VersionHeaders versions,
        ClaimsPrincipal user,
        CancellationToken cancellationToken
    ) =>
        await editor.RemoveAsync("", versions.IfMatch, GetUserName(user), cancellationToken) is { } error
            ? error.ToProblem()
            : TypedResults.NoContent();

    private static async Task<Results<NoContent, ProblemHttpResult>> UpdateRulesAsync(
        CameraRules rules,
        CameraRulesService service,
        VersionHeaders versions,
        ClaimsPrincipal user,
        CancellationToken cancellationToken
    )
    {
        var saved = await service.SaveAsync(rules, versions.IfMatch, GetUserName(user), cancellationToken);
        if (saved.Failed)
        {
            return saved.Error.ToProblem();
        }

        versions.SendETag(saved.Value.Version);
        return TypedResults.NoContent();
    }

    private static async Task<Results<Ok<T>, ProblemHttpResult>> QueryAsync<T>(Func<Task<T>> query)
    {
        try
        {
            return TypedResults.Ok(await query());
        }
        catch (NvrException e)
        {
            return ToProblem(e);
        }
        catch (DbException e)
        {
            return new ApiError(
                StatusCodes.Status503ServiceUnavailable,
                "DATABASE_UNAVAILABLE",
                $"Cannot read the camera settings: {e.Message}"
            ).ToProblem();
        }
    }

    private static NvrView ToView(Connection<NvrSettings> connection)
    {
        var settings = connection.Settings;
        var brokerView = settings.Broker is { } broker
            ? new BrokerView(
                broker.Address.OriginalString,
                broker.User,
                connection.HasSecret(NvrSettings.BrokerPasswordName),
                broker.Fingerprint,
                broker.Topic
            )
            : null;
        return new(
            settings.Address.OriginalString,
            settings.User,
            connection.HasSecret(NvrSettings.PasswordName),
            settings.Fingerprint,
            brokerView,
            connection.Version
        );
    }

    private static IReadOnlyList<CameraView> ToViews(
        CameraSystemStatus status,
        CameraRules rules,
        ClaimsPrincipal user,
        CameraViewerAccess viewers
    ) =>
        [
            .. status.Cameras.Select(c => new CameraView(
                c.Name,
                c.Title,
                c.Enabled,
                c.Online,
                rules.IsEntrance(c.Name),
                viewers.Sign(user, CameraMediaEndpoints.StillPath(c.Name)),
                viewers.Sign(user, CameraMediaEndpoints.MjpegPath(c.Name)),
                c.Stream is null ? null : CameraMediaEndpoints.VideoPath(c.Name),
                c.Stream is null ? null : viewers.Sign(user, CameraMediaEndpoints.PlaylistPath(c.Name))
            )),
        ];

    private static string GetUserName(ClaimsPrincipal user) => user.FindFirst("sub")?.Value ?? "unknown";
}
