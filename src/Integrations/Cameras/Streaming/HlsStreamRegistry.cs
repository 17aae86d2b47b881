namespace Jarvis.Integrations.Cameras;

/// <summary>
/// Serves live video over HLS for browsers that cannot play a stream. All HLS viewers of a camera share one
/// <see cref="LiveVideoRegistry"/> subscription, which ends after an idle timeout.
/// </summary>
internal sealed class HlsStreamRegistry(LiveVideoRegistry videos, IHostApplicationLifetime lifetime, TimeProvider time)
{
    private readonly Lock _gate = new();
    private readonly Dictionary<string, HlsStream> _streams = new(StringComparer.Ordinal);

    /// <summary>Returns a camera's stream once it is ready to play.</summary>
    /// <exception cref="NvrException">The camera provides no video.</exception>
    public async Task<HlsStream> OpenAsync(string camera, CancellationToken cancellationToken)
    {
        HlsStream? stream;
        lock (_gate)
        {
            if (!_streams.TryGetValue(camera, out stream) || !stream.Renew())
            {
                stream = _streams[camera] = new(time);
                _ = PumpAsync(camera, stream);
            }
        }

        await stream.Ready.WaitAsync(cancellationToken);
        return stream;
    }

    /// <summary>Returns null if the camera has no active stream.</summary>
    public HlsStream? Find(string camera)
    {
        lock (_gate)
        {
            return _streams.TryGetValue(camera, out var stream) && stream.Renew() ? stream : null;
        }
    }

    private async Task PumpAsync(string camera, HlsStream stream)
    {
        var error = new NvrException("This camera is not sending video.");
        try
        {
            using var cancellation = CancellationTokenSource.CreateLinkedTokenSource(
                stream.IdleToken,
                lifetime.ApplicationStopping
            );
            await stream.ReadAsync(videos.WatchAsync(camera, cancellation.Token));
        }
        catch (Exception e) when (e is NvrException or InvalidDataException or OperationCanceledException)
        {
            error = e as NvrException ?? (e is InvalidDataException ? new(e.Message) : error);
        }
        finally
        {
            lock (_gate)
            {
                if (_streams.GetValueOrDefault(camera) == stream)
                {
                    _streams.Remove(camera);
                }

                stream.Dispose();
            }

            stream.Fail(error);
        }
    }
}
