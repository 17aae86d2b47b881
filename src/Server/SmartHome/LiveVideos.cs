using System.Net;
using System.Net.WebSockets;
using System.Runtime.CompilerServices;
using System.Text.Json;

namespace Jarvis.Server.SmartHome;

/// <summary>Live video of the cameras that go2rtc has. However many watch, it is asked once for each camera; who is slow loses some, and holds up nobody.</summary>
internal sealed partial class LiveVideos(Nvr nvr, CameraFeed feed, TimeProvider time, ILogger<LiveVideos> log)
{
    /// <summary>go2rtc may have to start a program that encodes the video anew, and then waits for a keyframe.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(20);
    private readonly SharedViews<LiveVideo> _videos = new();

    /// <summary>The video of a camera from now on, each part with its content type, until it breaks off.</summary>
    /// <exception cref="NvrException">Too many look already, or there is no video of it.</exception>
    public async IAsyncEnumerable<(string ContentType, VideoSegment Part)> WatchAsync(
        string camera,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var stream = feed.Now.Cameras.FirstOrDefault(c => c.Name == camera)?.Stream
            ?? throw new NvrException("go2rtc has no video of this camera.", HttpStatusCode.NotFound);
        var video = _videos.Enter(camera, () => Open(camera, stream));
        try
        {
            var (type, init) = await video.Start.WaitAsync(cancellationToken);
            yield return (type, init);
            for (
                long? last = null;
                await video.NextAsync(last, cancellationToken) is var (number, fragment);
                last = number
            )
            {
                yield return (type, fragment);
            }
        }
        finally
        {
            _videos.Leave(camera, video);
        }
    }

    private LiveVideo Open(string camera, string stream)
    {
        var video = new LiveVideo();
        _ = PumpAsync(camera, stream, video);
        return video;
    }

    /// <summary>Reads it until it breaks off or nobody watches. A new one counts its pictures from their beginning, so who watched asks again.</summary>
    private async Task PumpAsync(string camera, string stream, LiveVideo video)
    {
        NvrException? why = null;
        try
        {
            var line = await nvr.GetAsync(video.Closed);
            using var silence = new CancellationTokenSource(Patience, time);
            using var stop = CancellationTokenSource.CreateLinkedTokenSource(video.Closed, line.Gone, silence.Token);
            using var source = await Go2rtcVideo.OpenAsync(line.Client, stream, stop.Token);
            for (var begun = false; ; )
            {
                foreach (var segment in await source.ReadAsync(stop.Token))
                {
                    if (segment.IsInit == begun)
                    {
                        throw new InvalidDataException(
                            "The parts of the video come in another order than they should."
                        );
                    }

                    if (begun)
                    {
                        video.Add(segment);
                    }
                    else
                    {
                        video.Begin(source.ContentType, segment);
                    }

                    begun = true;
                }

                silence.CancelAfter(Patience);
            }
        }
        catch (Exception e)
            when (e
                    is NvrException
                        or WebSocketException
                        or IOException
                        or JsonException
                        or InvalidDataException
                        or OperationCanceledException
            )
        {
            why = e as NvrException;
            if (!video.Closed.IsCancellationRequested)
            {
                LogEnded(camera, e.Message);
            }
        }
        finally
        {
            video.End(why ?? new("No video comes from this camera."));
        }
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "The live video of {Camera} broke off: {Why}")]
    private partial void LogEnded(string camera, string why);
}
