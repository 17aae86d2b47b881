using System.Collections.Concurrent;
using System.Net;
using System.Net.Http.Headers;
using System.Security.Claims;
using System.Text;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Jarvis.Server.SmartHome;

/// <summary>What cameras need to know of who looks at their pictures.</summary>
/// <param name="Sign">Makes the address that a browser may fetch without a token, for some minutes, of a path here.</param>
/// <param name="SignAlike">The same for as long as the address is good that was asked for.</param>
/// <param name="EndOfAsync">Fires when the session ends: what is being watched under it ends too.</param>
internal sealed record CameraViewers(
    Func<ClaimsPrincipal, string, string> Sign,
    Func<HttpContext, string, string> SignAlike,
    Func<ClaimsPrincipal, CancellationToken, Task<CancellationToken>> EndOfAsync
);

/// <summary>Pictures and films, which reach people through this server alone.</summary>
internal sealed class CameraMedia(
    Nvr nvr,
    LiveViews views,
    LiveVideos videos,
    HlsStreams streams,
    KeptPictures kept,
    Films films,
    CameraViewers viewers,
    IHostApplicationLifetime life,
    TimeProvider time
)
{
    private const string Root = "/api/cameras";
    private const int StillHeight = 480;
    private static readonly TimeSpan StillAge = TimeSpan.FromSeconds(2);
    private static readonly byte[] Border = Encoding.ASCII.GetBytes("\r\n--frame\r\n");
    private readonly ConcurrentDictionary<string, (long At, Task<byte[]> Picture)> _stills = new(
        StringComparer.Ordinal
    );

    public static string ThumbnailOf(string id) => $"{Root}/events/{id}/thumbnail.jpg";

    public static string SnapshotOf(string id) => $"{Root}/events/{id}/snapshot.jpg";

    public static string ClipOf(string id) => $"{Root}/events/{id}/clip.mp4";

    public static string StillOf(string camera) => $"{Root}/{camera}/latest.jpg";

    public static string LiveOf(string camera) => $"{Root}/{camera}/live";

    public static string VideoOf(string camera) => $"{Root}/{camera}/live.mp4";

    public static string PlaylistOf(string camera) => $"{Root}/{camera}/live.m3u8";

    public void Map(IEndpointRouteBuilder api)
    {
        api.MapGet("/{camera}/latest.jpg", StillAsync).WithSummary("What a camera sees now.");
        api.MapGet("/pictures/{id}.jpg", KeptAsync).WithSummary("What a camera saw when a tool was asked for it.");
        api.MapGet("/{camera}/live", LiveAsync).WithSummary("What a camera sees from now on, as a stream of JPEGs.");
        api.MapGet("/{camera}/live.mp4", VideoAsync).WithSummary("What a camera sees from now on, as fragmented MP4.");
        api.MapGet("/{camera}/live.m3u8", PlaylistAsync)
            .WithSummary("What a camera sees from now on, as a playlist of HLS with addresses that need no token.");
        api.MapGet("/{camera}/live/{first:long}.mp4", (string camera, long first) =>
                OfStream(camera, s => s.First == first ? s.Init : null)
            )
            .WithSummary("What a player needs before the segments of a playlist.");
        api.MapGet("/{camera}/live/{number:long}.m4s", (string camera, long number) =>
                OfStream(camera, s => s.Find(number)?.Bytes)
            )
            .WithSummary("A segment of a playlist, whole or by ranges.");
        api.MapGet("/events/{id}/thumbnail.jpg", (string id, CancellationToken stop) =>
                OfEventAsync(id, "thumbnail.jpg", stop)
            )
            .WithSummary("What was seen, small.");
        api.MapGet("/events/{id}/snapshot.jpg", (string id, CancellationToken stop) =>
                OfEventAsync(id, "snapshot.jpg", stop)
            )
            .WithSummary("What was seen, whole.");
        api.MapGet("/events/{id}/clip.mp4", ClipAsync).WithSummary("What was seen, as a film; parts of it by ranges.");
    }

    /// <summary>The picture of a camera that is at most some seconds old; who asks at the same time gets the same.</summary>
    /// <exception cref="NvrException">There is none.</exception>
    public async Task<byte[]> NowAsync(string camera, CancellationToken cancellationToken)
    {
        if (!Sighting.IsCamera(camera))
        {
            throw new NvrException("No camera is called so.", HttpStatusCode.NotFound);
        }

        if (
            _stills.TryGetValue(camera, out var last)
            && (
                !last.Picture.IsCompleted
                || last.Picture.IsCompletedSuccessfully && time.GetElapsedTime(last.At) < StillAge
            )
        )
        {
            return await last.Picture.WaitAsync(cancellationToken);
        }

        // For all who wait for it, so it ends with none of them.
        var picture = FetchAsync();
        if (_stills.Count > CameraRules.MostCameras)
        {
            _stills.Clear();
        }

        _stills[camera] = (time.GetTimestamp(), picture);
        return await picture.WaitAsync(cancellationToken);

        async Task<byte[]> FetchAsync() =>
            await (await nvr.GetAsync(life.ApplicationStopping)).Client.PictureAsync(
                $"api/{camera}/latest.jpg?height={StillHeight}&h={StillHeight}",
                life.ApplicationStopping
            );
    }

    private async Task<Results<FileContentHttpResult, ProblemHttpResult>> StillAsync(
        string camera,
        CancellationToken cancellationToken
    ) => await AnswerAsync(() => NowAsync(camera, cancellationToken));

    private async Task<Results<FileContentHttpResult, ProblemHttpResult>> OfEventAsync(
        string id,
        string what,
        CancellationToken cancellationToken
    ) =>
        !Sighting.IsId(id)
            ? Unknown()
            : await AnswerAsync(async () =>
                await (await nvr.GetAsync(cancellationToken)).Client.PictureAsync(
                    $"api/events/{id}/{what}",
                    cancellationToken
                )
            );

    private async Task<Results<FileContentHttpResult, ProblemHttpResult>> KeptAsync(
        string id,
        CancellationToken cancellationToken
    ) =>
        await AnswerAsync(async () =>
            await kept.FindAsync(id, cancellationToken)
            ?? throw new NvrException("That picture is not kept any more.", HttpStatusCode.NotFound)
        );

    private static async Task<Results<FileContentHttpResult, ProblemHttpResult>> AnswerAsync(Func<Task<byte[]>> picture)
    {
        try
        {
            return TypedResults.File(await picture(), "image/jpeg", enableRangeProcessing: true);
        }
        catch (NvrException e)
        {
            return CamerasApi.Refused(e);
        }
    }

    private Task<Results<EmptyHttpResult, ProblemHttpResult>> LiveAsync(string camera, HttpContext http) =>
        WhileAllowedAsync(camera, http, async stop =>
        {
            var begun = false;
            await foreach (var picture in views.WatchAsync(camera, stop))
            {
                if (!begun)
                {
                    http.Response.ContentType = "multipart/x-mixed-replace; boundary=frame";
                    await http.Response.Body.WriteAsync(Border.AsMemory(2), stop);
                    begun = true;
                }

                // A browser shows a picture when it reads the border behind it, so that comes at once.
                await http.Response.WriteAsync(
                    $"Content-Type: image/jpeg\r\nContent-Length: {picture.Length}\r\n\r\n",
                    stop
                );
                await http.Response.Body.WriteAsync(picture, stop);
                await http.Response.Body.WriteAsync(Border, stop);
                await http.Response.Body.FlushAsync(stop);
            }
        });

    private Task<Results<EmptyHttpResult, ProblemHttpResult>> VideoAsync(string camera, HttpContext http) =>
        WhileAllowedAsync(camera, http, async stop =>
        {
            await foreach (var (type, part) in videos.WatchAsync(camera, stop))
            {
                if (!http.Response.HasStarted)
                {
                    http.Response.ContentType = type;
                }

                await http.Response.Body.WriteAsync(part.Bytes, stop);
                await http.Response.Body.FlushAsync(stop);
            }
        });

    private async Task<Results<ContentHttpResult, ProblemHttpResult>> PlaylistAsync(string camera, HttpContext http)
    {
        if (!Sighting.IsCamera(camera))
        {
            return Unknown();
        }

        try
        {
            var stream = await streams.OpenAsync(camera, http.RequestAborted);
            var folder = $"{Root}/{camera}/live";
            return TypedResults.Text(
                stream.List(viewers.SignAlike(http, $"{folder}/{stream.First}.mp4"), number =>
                    viewers.SignAlike(http, $"{folder}/{number}.m4s")
                ),
                "application/vnd.apple.mpegurl"
            );
        }
        catch (NvrException e)
        {
            return CamerasApi.Refused(e);
        }
    }

    private Results<FileContentHttpResult, ProblemHttpResult> OfStream(string camera, Func<HlsStream, byte[]?> part) =>
        streams.Find(camera) is { } stream && part(stream) is { } bytes
            ? TypedResults.File(bytes, "video/mp4", enableRangeProcessing: true)
            : CamerasApi.Refused(
                new(
                    "This part of the live video is not kept any more; the playlist names those that are.",
                    HttpStatusCode.NotFound
                )
            );

    /// <summary>Sends what goes on for as long as somebody looks and may.</summary>
    private async Task<Results<EmptyHttpResult, ProblemHttpResult>> WhileAllowedAsync(
        string camera,
        HttpContext http,
        Func<CancellationToken, Task> send
    )
    {
        if (!Sighting.IsCamera(camera))
        {
            return Unknown();
        }

        using var stop = CancellationTokenSource.CreateLinkedTokenSource(
            http.RequestAborted,
            life.ApplicationStopping,
            await viewers.EndOfAsync(http.User, http.RequestAborted)
        );
        try
        {
            await send(stop.Token);
        }
        catch (NvrException e) when (!http.Response.HasStarted)
        {
            return CamerasApi.Refused(e);
        }
        catch (Exception e) when (e is OperationCanceledException or NvrException)
        {
            // Nobody looks any more, or may: what has begun cannot end in another way.
            http.Abort();
        }

        return TypedResults.Empty;
    }

    private async Task<Results<EmptyHttpResult, ProblemHttpResult>> ClipAsync(string id, HttpContext http)
    {
        if (!Sighting.IsId(id))
        {
            return Unknown();
        }

        try
        {
            if (films.Open(id) is { } known)
            {
                return await PlayAsync(known, http);
            }

            var range =
                RangeHeaderValue.TryParse(http.Request.Headers.Range, out var wanted)
                && wanted is { Unit: "bytes", Ranges.Count: 1 }
                    ? wanted
                    : null;
            using var film = await (await nvr.GetAsync(http.RequestAborted)).Client.OpenAsync(
                $"api/events/{id}/clip.mp4",
                range,
                http.RequestAborted
            );
            var (answer, content) = (http.Response, film.Content.Headers);
            (answer.StatusCode, answer.ContentType, answer.ContentLength) = (
                (int)film.StatusCode,
                "video/mp4",
                content.ContentLength
            );
            if (content.ContentRange is { } part)
            {
                answer.Headers.ContentRange = part.ToString();
            }

            if (film.Headers.AcceptRanges.Contains("bytes"))
            {
                answer.Headers.AcceptRanges = "bytes";
            }

            await using var stream = await film.Content.ReadAsStreamAsync(http.RequestAborted);
            if (
                film.StatusCode is HttpStatusCode.OK
                && content.ContentLength is null
                && await films.KeepAsync(id, stream, answer.Body, http.RequestAborted) is { } whole
            )
            {
                return await PlayAsync(whole, http);
            }

            await stream.CopyToAsync(answer.Body, http.RequestAborted);
            return TypedResults.Empty;
        }
        catch (NvrException e)
        {
            return CamerasApi.Refused(e);
        }
        catch (Exception e) when (e is OperationCanceledException or IOException or HttpRequestException)
        {
            http.Abort();
            return TypedResults.Empty;
        }
    }

    private static async Task<EmptyHttpResult> PlayAsync(Stream film, HttpContext http)
    {
        await TypedResults.File(film, "video/mp4", enableRangeProcessing: true).ExecuteAsync(http);
        return TypedResults.Empty;
    }

    private static ProblemHttpResult Unknown() =>
        CamerasApi.Refused(new("No camera saw anything under this name.", HttpStatusCode.NotFound));
}
