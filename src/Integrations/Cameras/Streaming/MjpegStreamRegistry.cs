using System.Runtime.CompilerServices;
using Jarvis.Platform.Core;

namespace Jarvis.Integrations.Cameras;

/// <summary>A frame of a live view, with its sequence number.</summary>
internal sealed record MjpegFrame(long Number, ReadOnlyMemory<byte> Jpeg);

/// <summary>
/// Shares one MJPEG stream from Frigate per camera among all viewers. A slow viewer gets fewer frames and does not
/// delay the others.
/// </summary>
internal sealed partial class MjpegStreamRegistry(
    NvrConnectionProvider connections,
    TimeProvider time,
    ILogger<MjpegStreamRegistry> log
)
{
    private static readonly TimeSpan FirstFrameTimeout = TimeSpan.FromSeconds(10);

    /// <summary>Longer than it takes to reconnect.</summary>
    private static readonly TimeSpan FrameTimeout = TimeSpan.FromSeconds(30);
    private readonly SharedStreamPool<MjpegStream> _streams = new();

    /// <summary>Streams a camera's live frames until cancelled.</summary>
    /// <exception cref="NvrException">The viewer limit is reached, or the camera delivers no frames.</exception>
    public async IAsyncEnumerable<ReadOnlyMemory<byte>> WatchAsync(
        string camera,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var mjpeg = _streams.Acquire(camera, () => Open(camera));
        try
        {
            for (var lastNumber = 0L; ; )
            {
                var frame = await mjpeg.NextAsync(
                    lastNumber,
                    lastNumber == 0 ? FirstFrameTimeout : FrameTimeout,
                    time,
                    cancellationToken
                );
                lastNumber = frame.Number;
                yield return frame.Jpeg;
            }
        }
        finally
        {
            _streams.Release(camera, mjpeg);
        }
    }

    private MjpegStream Open(string camera)
    {
        var mjpeg = new MjpegStream();
        _ = PumpAsync(camera, mjpeg);
        return mjpeg;
    }

    private async Task PumpAsync(string camera, MjpegStream mjpeg)
    {
        var minDelay = TimeSpan.FromSeconds(1);
        var maxDelay = TimeSpan.FromSeconds(10);
        var timeout = TimeSpan.FromSeconds(20);
        for (
            var delay = minDelay;
            !mjpeg.Closed.IsCancellationRequested;
            delay = delay * 2 < maxDelay ? delay * 2 : maxDelay
        )
        {
            try
            {
                var connection = await connections.GetAsync(mjpeg.Closed);
                using var readTimeout = new TimeoutSource(timeout, time);
                using var cancellation = CancellationTokenSource.CreateLinkedTokenSource(
                    mjpeg.Closed,
                    connection.Closed,
                    readTimeout.Token
                );
                // Frigate before 0.15 names the height parameter "h".
                using var response = await connection.Client.OpenAsync(
                    $"api/{camera}?fps=5&height=480&h=480",
                    null,
                    cancellation.Token
                );
                await using var stream = await response.Content.ReadAsStreamAsync(cancellation.Token);
                var reader = new MjpegFrameReader(stream);
                while (await reader.NextAsync(cancellation.Token) is { } frame)
                {
                    readTimeout.Restart(timeout);
                    mjpeg.Publish(frame);
                    delay = minDelay;
                }
            }
            catch (NvrException e) when (e.Status is System.Net.HttpStatusCode.NotFound)
            {
                mjpeg.Fail(e);
                return;
            }
            catch (Exception e)
                when (e
                        is NvrException
                            or IOException
                            or HttpRequestException
                            or InvalidDataException
                            or OperationCanceledException
                )
            {
                if (e is NvrException)
                {
                    mjpeg.LastError = e.Message;
                }

                if (!mjpeg.Closed.IsCancellationRequested)
                {
                    LogInterrupted(camera, e.Message);
                }
            }

            await Task.Delay(delay, time, mjpeg.Closed).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "The live view of {Camera} was interrupted and will reconnect: {Reason}"
    )]
    private partial void LogInterrupted(string camera, string reason);

    /// <summary>Holds a camera's latest frame and signals the next. Nothing is queued for slow viewers.</summary>
    private sealed class MjpegStream : SharedStream
    {
        private volatile MjpegFrame _last = new(0, default);
        private volatile TaskCompletionSource _changed = CreateSignal();

        /// <summary>The error that Frigate returned for the last request, if any.</summary>
        public string? LastError { get; set; }

        public async ValueTask<MjpegFrame> NextAsync(
            long lastNumber,
            TimeSpan timeout,
            TimeProvider time,
            CancellationToken cancellationToken
        )
        {
            while (true)
            {
                var changed = _changed;
                if (_last is { } last && last.Number > lastNumber)
                {
                    return last;
                }

                try
                {
                    await changed.Task.WaitAsync(timeout, time, cancellationToken);
                }
                catch (TimeoutException)
                {
                    throw new NvrException(LastError ?? "This camera is not sending images.");
                }
            }
        }

        public void Publish(byte[] jpeg)
        {
            _last = new(_last.Number + 1, jpeg);
            Interlocked.Exchange(ref _changed, CreateSignal()).TrySetResult();
        }

        public void Fail(Exception error) => _changed.TrySetException(error);

        private static TaskCompletionSource CreateSignal() => new(TaskCreationOptions.RunContinuationsAsynchronously);
    }
}
