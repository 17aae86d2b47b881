using System.Globalization;
using System.Net.Http.Headers;
using Jarvis.Platform.Core;

namespace Jarvis.Platform.WebAccess;

/// <summary>
/// A streaming download. Resumes with a range request if the connection drops, and fails if the server sends too
/// slowly.
/// </summary>
internal sealed class WebDownloadStream(PublicWebClient web, HttpResponseMessage response, TimeProvider time) : Stream
{
    private const int MaxResumeAttempts = 5;

    private const int MinBytesPerWindow = 64 * 1024;
    private static readonly TimeSpan ThroughputWindow = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(2);
    private readonly Uri _url = response.RequestMessage!.RequestUri!;
    private readonly RangeConditionHeaderValue? _validator = GetRangeValidator(response);
    private HttpResponseMessage _response = response;
    private long _position;
    private int _attempts;
    private (long Since, long At) _window = (time.GetTimestamp(), 0);

    /// <summary>The size in bytes, or null if the server does not report it.</summary>
    public long? Size { get; } = response.Content.Headers.ContentLength;

    public override bool CanRead => true;
    public override bool CanSeek => false;
    public override bool CanWrite => false;
    public override long Length => throw new NotSupportedException();
    public override long Position
    {
        get => _position;
        set => throw new NotSupportedException();
    }

    /// <exception cref="ReadFailedException">The download stalled or could not be resumed.</exception>
    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        while (true)
        {
            try
            {
                var content = await _response.Content.ReadAsStreamAsync(cancellationToken);
                var read = await ReadWithThroughputCheckAsync(content, buffer, cancellationToken);
                _position += read;
                return read;
            }
            catch (Exception e) when (e is IOException or HttpRequestException)
            {
                if (_validator is null || ++_attempts > MaxResumeAttempts)
                {
                    throw new ReadFailedException(
                        string.Create(
                            CultureInfo.InvariantCulture,
                            $"The download from {_url.Host} was interrupted after {_position} bytes: {e.Message}"
                        )
                    );
                }
            }

            await Task.Delay(RetryDelay, time, cancellationToken);
            _response.Dispose();
            _response = await web.GetAsync(_url, (_position, _validator), cancellationToken);
        }
    }

    public override Task<int> ReadAsync(byte[] buffer, int offset, int count, CancellationToken cancellationToken) =>
        ReadAsync(buffer.AsMemory(offset, count), cancellationToken).AsTask();

    public override int Read(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

    public override void SetLength(long value) => throw new NotSupportedException();

    public override void Write(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    public override void Flush() { }

    protected override void Dispose(bool disposing)
    {
        if (disposing)
        {
            _response.Dispose();
        }

        base.Dispose(disposing);
    }

    private async Task<int> ReadWithThroughputCheckAsync(
        Stream content,
        Memory<byte> buffer,
        CancellationToken cancellationToken
    )
    {
        if (time.GetElapsedTime(_window.Since) >= ThroughputWindow)
        {
            if (_position - _window.At < MinBytesPerWindow)
            {
                throw TooSlow();
            }

            _window = (time.GetTimestamp(), _position);
        }

        using var idleTimeout = new CancellationTokenSource(ThroughputWindow, time);
        using var linkedSource = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, idleTimeout.Token);
        try
        {
            return await content.ReadAsync(buffer, linkedSource.Token);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            throw TooSlow();
        }
    }

    private ReadFailedException TooSlow() =>
        new(
            $"The download from {_url.Host} is too slow: less than {MinBytesPerWindow >> 10} KiB arrived in one minute."
        );

    /// <summary>
    /// Returns the If-Range value that ensures a resumed download is the same file, or null if the server provides
    /// none.
    /// </summary>
    private static RangeConditionHeaderValue? GetRangeValidator(HttpResponseMessage response) =>
        response switch
        {
            { Headers.ETag: { IsWeak: false } tag } => new(tag),
            { Content.Headers.LastModified: { } lastModified } => new(lastModified),
            _ => null,
        };
}
