namespace Jarvis.Server.SmartHome;

/// <summary>Live video by HLS, for browsers that take no stream. All who watch a camera so count as one of those who watch its <see cref="LiveVideos"/>, until
/// none of them has asked for a while.</summary>
internal sealed class HlsStreams(LiveVideos videos, IHostApplicationLifetime life, TimeProvider time)
{
    private readonly Lock _gate = new();
    private readonly Dictionary<string, HlsStream> _open = new(StringComparer.Ordinal);

    /// <summary>The stream of a camera, once it has something to show.</summary>
    /// <exception cref="NvrException">There is no video of it.</exception>
    public async Task<HlsStream> OpenAsync(string camera, CancellationToken cancellationToken)
    {
        HlsStream? stream;
        lock (_gate)
        {
            if (!_open.TryGetValue(camera, out stream) || !stream.Renew())
            {
                stream = _open[camera] = new(time);
                _ = PumpAsync(camera, stream);
            }
        }

        await stream.Begun.WaitAsync(cancellationToken);
        return stream;
    }

    /// <summary>Null when nobody watches it.</summary>
    public HlsStream? Find(string camera)
    {
        lock (_gate)
        {
            return _open.TryGetValue(camera, out var stream) && stream.Renew() ? stream : null;
        }
    }

    private async Task PumpAsync(string camera, HlsStream stream)
    {
        var why = new NvrException("No video comes from this camera.");
        try
        {
            using var stop = CancellationTokenSource.CreateLinkedTokenSource(stream.Unwanted, life.ApplicationStopping);
            await stream.ReadAsync(videos.WatchAsync(camera, stop.Token));
        }
        catch (Exception e) when (e is NvrException or InvalidDataException or OperationCanceledException)
        {
            why = e as NvrException ?? (e is InvalidDataException ? new(e.Message) : why);
        }
        finally
        {
            lock (_gate)
            {
                if (_open.GetValueOrDefault(camera) == stream)
                {
                    _open.Remove(camera);
                }

                stream.Dispose();
            }

            stream.End(why);
        }
    }
}
