using System.Net;
using System.Net.WebSockets;
using System.Runtime.CompilerServices;
using System.Text.Json;
using Jarvis.Platform.Core;

namespace Jarvis.Integrations.Cameras;

/// <summary>
/// Shares one go2rtc video stream per camera among all viewers. A slow viewer loses fragments and does not delay the
/// others.
/// </summary>
internal sealed partial class LiveVideoRegistry(
    NvrConnectionProvider connections,
    CameraMonitor monitor,
    TimeProvider time,
    ILogger<LiveVideoRegistry> log
)
{
    /// <summary>go2rtc may have to start a transcoder and then wait for a keyframe.</summary>
    private static readonly TimeSpan ReadTimeout = TimeSpan.FromSeconds(20);
    private readonly SharedStreamPool<LiveVideoBuffer> _videos = new();

    /// <summary>Streams a camera's live video segments, each with the content type, until the video ends.</summary>
    /// <exception cref="NvrException">The viewer limit is reached, or the camera provides no video.</exception>
    public async IAsyncEnumerable<(string ContentType, VideoSegment Part)> WatchAsync(
        string camera,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var stream = monitor.Status.Cameras.FirstOrDefault(c => c.Name == camera)?.Stream
            ?? throw new NvrException("go2rtc has no stream for this camera.", HttpStatusCode.NotFound);
        var video = _videos.Acquire(camera, () => Open(camera, stream));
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
            _videos.Release(camera, video);
        }
    }

    private LiveVideoBuffer Open(string camera, string stream)
    {
        var video = new LiveVideoBuffer();
        _ = PumpAsync(camera, stream, video);
        return video;
    }

    /// <summary>
    /// Reads the video until it ends or the last viewer leaves. It does not reconnect: a new stream restarts its
    /// timestamps, so viewers must request it again.
    /// </summary>
    private async Task PumpAsync(string camera, string stream, LiveVideoBuffer video)
    {
        NvrException? error = null;
        try
        {
            var connection = await connections.GetAsync(video.Closed);
            using var readTimeout = new TimeoutSource(ReadTimeout, time);
            using var cancellation = CancellationTokenSource.CreateLinkedTokenSource(
                video.Closed,
                connection.Closed,
                readTimeout.Token
            );
            using var source = await Go2rtcVideo.OpenAsync(connection.Client, stream, cancellation.Token);
            for (var hasInit = false; ; )
            {
                foreach (var segment in await source.ReadAsync(cancellation.Token))
                {
                    if (segment.IsInit == hasInit)
                    {
                        throw new InvalidDataException("The video segments arrived in an unexpected order.");
                    }

                    if (hasInit)
                    {
                        video.Add(segment);
                    }
                    else
                    {
                        video.Begin(source.ContentType, segment);
                    }

                    hasInit = true;
                }

                readTimeout.Restart(ReadTimeout);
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
            error = e as NvrException;
            if (!video.Closed.IsCancellationRequested)
            {
                LogEnded(camera, e.Message);
            }
        }
        finally
        {
            video.End(error ?? new("This camera is not sending video."));
        }
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "The live video of {Camera} was interrupted: {Error}")]
    private partial void LogEnded(string camera, string error);
}
