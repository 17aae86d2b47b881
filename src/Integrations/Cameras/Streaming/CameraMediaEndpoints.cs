using System.Collections.Concurrent;
using System.Net;
using System.Net.Http.Headers;
using System.Text;
using Jarvis.Platform.Core;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Jarvis.Integrations.Cameras;

/// <summary>
/// Serves camera images and video. Clients get them only through this server, never directly from Frigate.
/// </summary>
internal sealed class CameraMediaEndpoints(
    NvrConnectionProvider connections,
    MjpegStreamRegistry mjpegStreams,
    LiveVideoRegistry videos,
    HlsStreamRegistry streams,
    CameraImageStore imageStore,
    ClipCache clips,
    CameraViewerAccess viewers,
    IHostApplicationLifetime lifetime,
    TimeProvider time
)
{
    private const string Root = "/api/cameras";
    private const int StillHeight = 480;

    [Limit("Live camera views per user")]
    private const int MaxLiveViewsPerUser = 100;
    private static readonly TimeSpan MaxStillAge = TimeSpan.FromSeconds(2);
    private static readonly byte[] Boundary = Encoding.ASCII.GetBytes("\r\n--frame\r\n");
    private readonly UserSlots _liveViews = new(MaxLiveViewsPerUser);
    private readonly ConcurrentDictionary<string, (long At, Task<byte[]> Picture)> _stills = new(
        StringComparer.Ordinal
    );

    public static string ThumbnailPath(string id) => $"{Root}/events/{id}/thumbnail.jpg";

    public static string SnapshotPath(string id) => $"{Root}/events/{id}/snapshot.jpg";

    public static string ClipPath(string id) => $"{Root}/events/{id}/clip.mp4";

    public static string StillPath(string camera) => $"{Root}/{camera}/latest.jpg";

    public static string MjpegPath(string camera) => $"{Root}/{camera}/live";

    public static string VideoPath(string camera) => $"{Root}/{camera}/live.mp4";

    public static string PlaylistPath(string camera) => $"{Root}/{camera}/live.m3u8";

    public void Map(IEndpointRouteBuilder api)
    {
        api.MapGet("/{camera}/latest.jpg", StillAsync)
            .Produces<Stream>(contentType: "image/jpeg")
            .WithSummary("Gets a camera's current image.");
        api.MapGet("/pictures/{id}.jpg", StoredImageAsync)
            .Produces<Stream>(contentType: "image/jpeg")
            .WithSummary("Gets an image that a tool call captured.");
        api.MapGet("/{camera}/live", MjpegAsync)
            .Produces<Stream>(contentType: "multipart/x-mixed-replace")
            .WithSummary("Streams a camera's live view as MJPEG.");
        api.MapGet("/{camera}/live.mp4", VideoAsync)
            .Produces<Stream>(contentType: "video/mp4")
            .WithSummary("Streams a camera's live video as fragmented MP4.");
        api.MapGet("/{camera}/live.m3u8", PlaylistAsync)
            .Produces<Stream>(contentType: "application/vnd.apple.mpegurl")
            .WithSummary("Gets the HLS playlist of a camera's live video. Its URLs need no token.");
        api.MapGet("/{camera}/live/{first:long}.mp4", (string camera, long first) =>
                HlsPart(camera, s => s.FirstSequenceNumber == first ? s.Init : null)
            )
            .Produces<Stream>(contentType: "video/mp4")
            .WithSummary("Gets the initialization segment of an HLS playlist.");
        api.MapGet("/{camera}/live/{number:long}.m4s", (string camera, long number) =>
                HlsPart(camera, s => s.Find(number)?.Bytes)
            )
            .Produces<Stream>(contentType: "video/mp4")
            .WithSummary("Gets an HLS media segment. Supports range requests.");
        api.MapGet("/events/{id}/thumbnail.jpg", (string id, CancellationToken cancellationToken) =>
                EventImageAsync(id, "thumbnail.jpg", cancellationToken)
            )
            .Produces<Stream>(contentType: "image/jpeg")
            .WithSummary("Gets a detection's thumbnail.");
        api.MapGet("/events/{id}/snapshot.jpg", (string id, CancellationToken cancellationToken) =>
                EventImageAsync(id, "snapshot.jpg", cancellationToken)
            )
            .Produces<Stream>(contentType: "image/jpeg")
            .WithSummary("Gets a detection's full-size snapshot.");
        api.MapGet("/events/{id}/clip.mp4", ClipAsync)
            .Produces<Stream>(contentType: "video/mp4")
            .WithSummary("Gets a detection's video clip. Supports range requests.");
    }

    /// <summary>Returns a camera image that is at most a few seconds old. Concurrent callers share one fetch.</summary>
    /// <exception cref="NvrException">No image is available.</exception>
    public async Task<byte[]> GetLatestImageAsync(string camera, CancellationToken cancellationToken)
    {
        if (!FrigateDetection.IsValidCameraName(camera))
        {
            throw new NvrException("No camera has that name.", HttpStatusCode.NotFound);
        }

        if (
            _stills.TryGetValue(camera, out var last)
            && (
                !last.Picture.IsCompleted
                || last.Picture.IsCompletedSuccessfully && time.GetElapsedTime(last.At) < MaxStillAge
            )
        )
        {
            return await last.Picture.WaitAsync(cancellationToken);
        }

        // The fetch is shared, so no single caller can cancel it.
        var image = FetchAsync();
        if (_stills.Count > CameraRules.MaxCameras)
        {
            _stills.Clear();
        }

        _stills[camera] = (time.GetTimestamp(), image);
        return await image.WaitAsync(cancellationToken);

        async Task<byte[]> FetchAsync() =>
            await (await connections.GetAsync(lifetime.ApplicationStopping)).Client.GetImageAsync(
                $"api/{camera}/latest.jpg?height={StillHeight}&h={StillHeight}",
                lifetime.ApplicationStopping
            );
    }

    private async Task<Results<FileContentHttpResult, ProblemHttpResult>> StillAsync(
        string camera,
        CancellationToken cancellationToken
    ) => await ImageResultAsync(() => GetLatestImageAsync(camera, cancellationToken));

    private async Task<Results<FileContentHttpResult, ProblemHttpResult>> EventImageAsync(
        string id,
        string fileName,
        CancellationToken cancellationToken
    ) =>
        !FrigateDetection.IsValidId(id)
            ? NotFound()
            : await ImageResultAsync(async () =>
                await (await connections.GetAsync(cancellationToken)).Client.GetImageAsync(
                    $"api/events/{id}/{fileName}",
                    cancellationToken
                )
            );

    private async Task<Results<FileContentHttpResult, ProblemHttpResult>> StoredImageAsync(
        string id,
        CancellationToken cancellationToken
    ) =>
        await ImageResultAsync(async () =>
            await imageStore.FindAsync(id, cancellationToken)
            ?? throw new NvrException("That image is no longer stored.", HttpStatusCode.NotFound)
        );

    private static async Task<Results<FileContentHttpResult, ProblemHttpResult>> ImageResultAsync(
        Func<Task<byte[]>> getImage
    )
    {
        try
        {
            return TypedResults.File(await getImage(), "image/jpeg", enableRangeProcessing: true);
        }
        catch (NvrException e)
        {
            return CamerasApi.ToProblem(e);
        }
    }

    private Task<Results<EmptyHttpResult, ProblemHttpResult>> MjpegAsync(string camera, HttpContext http) =>
        StreamWhileAuthorizedAsync(camera, http, async cancellationToken =>
        {
            var started = false;
            await foreach (var image in mjpegStreams.WatchAsync(camera, cancellationToken))
            {
                if (!started)
                {
                    http.Response.ContentType = "multipart/x-mixed-replace; boundary=frame";
                    await http.Response.Body.WriteAsync(Boundary.AsMemory(2), cancellationToken);
                    started = true;
                }

                // A browser displays a frame only after reading the next boundary, so the boundary is sent right away.
                await http.Response.WriteAsync(
                    $"Content-Type: image/jpeg\r\nContent-Length: {image.Length}\r\n\r\n",
                    cancellationToken
                );
                await http.Response.Body.WriteAsync(image, cancellationToken);
                await http.Response.Body.WriteAsync(Boundary, cancellationToken);
                await http.Response.Body.FlushAsync(cancellationToken);
            }
        });

    private Task<Results<EmptyHttpResult, ProblemHttpResult>> VideoAsync(string camera, HttpContext http) =>
        StreamWhileAuthorizedAsync(camera, http, async cancellationToken =>
        {
            await foreach (var (type, part) in videos.WatchAsync(camera, cancellationToken))
            {
                if (!http.Response.HasStarted)
                {
                    http.Response.ContentType = type;
                }

                await http.Response.Body.WriteAsync(part.Bytes, cancellationToken);
                await http.Response.Body.FlushAsync(cancellationToken);
            }
        });

    private async Task<Results<ContentHttpResult, ProblemHttpResult>> PlaylistAsync(string camera, HttpContext http)
    {
        if (!FrigateDetection.IsValidCameraName(camera))
        {
            return NotFound();
        }

        try
        {
            var stream = await streams.OpenAsync(camera, http.RequestAborted);
            var folder = $"{Root}/{camera}/live";
            return TypedResults.Text(
                stream.BuildPlaylist(
                    viewers.SignWithSameExpiry(http, $"{folder}/{stream.FirstSequenceNumber}.mp4"),
                    number => viewers.SignWithSameExpiry(http, $"{folder}/{number}.m4s")
                ),
                "application/vnd.apple.mpegurl"
            );
        }
        catch (NvrException e)
        {
            return CamerasApi.ToProblem(e);
        }
    }

    private Results<FileContentHttpResult, ProblemHttpResult> HlsPart(
        string camera,
        Func<HlsStream, byte[]?> selectPart
    ) =>
        streams.Find(camera) is { } stream && selectPart(stream) is { } bytes
            ? TypedResults.File(bytes, "video/mp4", enableRangeProcessing: true)
            : CamerasApi.ToProblem(
                new(
                    "This live video segment has expired. The playlist lists the available segments.",
                    HttpStatusCode.NotFound
                )
            );

    /// <summary>Streams until the client disconnects or its session ends.</summary>
    private async Task<Results<EmptyHttpResult, ProblemHttpResult>> StreamWhileAuthorizedAsync(
        string camera,
        HttpContext http,
        Func<CancellationToken, Task> send
    )
    {
        if (!FrigateDetection.IsValidCameraName(camera))
        {
            return NotFound();
        }

        using var cancellation = CancellationTokenSource.CreateLinkedTokenSource(
            http.RequestAborted,
            lifetime.ApplicationStopping,
            await viewers.GetSessionEndTokenAsync(http.User, http.RequestAborted)
        );
        var user = http.User.Identity?.Name ?? "";
        if (!_liveViews.TryAcquire(user))
        {
            var message =
                $"You have reached the limit of {MaxLiveViewsPerUser} open live views. Close one and try again.";
            return CamerasApi.ToProblem(new NvrException(message, HttpStatusCode.TooManyRequests));
        }

        try
        {
            await send(cancellation.Token);
        }
        catch (NvrException e) when (!http.Response.HasStarted)
        {
            return CamerasApi.ToProblem(e);
        }
        catch (Exception e) when (e is OperationCanceledException or NvrException)
        {
            // The client left or lost access. A response that has started can only be aborted.
            http.Abort();
        }
        finally
        {
            _liveViews.Release(user);
        }

        return TypedResults.Empty;
    }

    private async Task<Results<EmptyHttpResult, ProblemHttpResult>> ClipAsync(string id, HttpContext http)
    {
        if (!FrigateDetection.IsValidId(id))
        {
            return NotFound();
        }

        try
        {
            if (clips.Open(id) is { } cached)
            {
                return await SendClipAsync(cached, http);
            }

            var range =
                RangeHeaderValue.TryParse(http.Request.Headers.Range, out var requested)
                && requested is { Unit: "bytes", Ranges.Count: 1 }
                    ? requested
                    : null;
            using var clip = await (await connections.GetAsync(http.RequestAborted)).Client.OpenAsync(
                $"api/events/{id}/clip.mp4",
                range,
                http.RequestAborted
            );
            var response = http.Response;
            var content = clip.Content.Headers;
            response.StatusCode = (int)clip.StatusCode;
            response.ContentType = "video/mp4";
            response.ContentLength = content.ContentLength;
            if (content.ContentRange is { } part)
            {
                response.Headers.ContentRange = part.ToString();
            }

            if (clip.Headers.AcceptRanges.Contains("bytes"))
            {
                response.Headers.AcceptRanges = "bytes";
            }

            await using var stream = await clip.Content.ReadAsStreamAsync(http.RequestAborted);
            if (
                clip.StatusCode is HttpStatusCode.OK
                && content.ContentLength is null
                && await clips.BufferAsync(id, stream, response.Body, http.RequestAborted) is { } buffered
            )
            {
                return await SendClipAsync(buffered, http);
            }

            await stream.CopyToAsync(response.Body, http.RequestAborted);
            return TypedResults.Empty;
        }
        catch (NvrException e)
        {
            return CamerasApi.ToProblem(e);
        }
        catch (Exception e) when (e is OperationCanceledException or IOException or HttpRequestException)
        {
            http.Abort();
            return TypedResults.Empty;
        }
    }

    private static async Task<EmptyHttpResult> SendClipAsync(Stream clip, HttpContext http)
    {
        await TypedResults.File(clip, "video/mp4", enableRangeProcessing: true).ExecuteAsync(http);
        return TypedResults.Empty;
    }

    private static ProblemHttpResult NotFound() =>
        CamerasApi.ToProblem(new("No camera or detection has that name.", HttpStatusCode.NotFound));
}
