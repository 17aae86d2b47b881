using System.Globalization;
using System.Net.Http.Headers;

namespace Jarvis.Server.Tools;

/// <summary>A file of the web as it arrives. Where the connection breaks, the rest is asked for; who sends next to nothing is given up.</summary>
internal sealed class WebFile(PublicWeb web, HttpResponseMessage response, TimeProvider time) : Stream
{
    private const int MostAttempts = 5;

    /// <summary>So much must come in each round.</summary>
    private const int Least = 64 * 1024;
    private static readonly TimeSpan Round = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(2);
    private readonly Uri _url = response.RequestMessage!.RequestUri!;
    private readonly RangeConditionHeaderValue? _same = SameAs(response);
    private HttpResponseMessage _response = response;
    private long _position;
    private int _attempts;
    private (long Since, long At) _round = (time.GetTimestamp(), 0);

    /// <summary>Null when its host does not say.</summary>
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

    /// <exception cref="ReadFailedException">The rest does not come.</exception>
    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        while (true)
        {
            try
            {
                var content = await _response.Content.ReadAsStreamAsync(cancellationToken);
                var read = await InTimeAsync(content, buffer, cancellationToken);
                _position += read;
                return read;
            }
            catch (Exception e) when (e is IOException or HttpRequestException)
            {
                if (_same is null || ++_attempts > MostAttempts)
                {
                    throw new ReadFailedException(
                        string.Create(
                            CultureInfo.InvariantCulture,
                            $"{_url.Host} broke off after {_position} bytes: {e.Message}"
                        )
                    );
                }
            }

            await Task.Delay(Pause, time, cancellationToken);
            _response.Dispose();
            _response = await web.AskAsync(_url, (_position, _same), cancellationToken);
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

    private async Task<int> InTimeAsync(Stream content, Memory<byte> buffer, CancellationToken cancellationToken)
    {
        if (time.GetElapsedTime(_round.Since) >= Round)
        {
            if (_position - _round.At < Least)
            {
                throw TooSlow();
            }

            _round = (time.GetTimestamp(), _position);
        }

        using var silence = new CancellationTokenSource(Round, time);
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, silence.Token);
        try
        {
            return await content.ReadAsync(buffer, stop.Token);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            throw TooSlow();
        }
    }

    private ReadFailedException TooSlow() =>
        new($"{_url.Host} sends too slowly: less than {Least >> 10} KiB came within a minute.");

    /// <summary>What says that the rest belongs to the same file; null when its host gives nothing that does.</summary>
    private static RangeConditionHeaderValue? SameAs(HttpResponseMessage response) =>
        response.Headers.ETag is { IsWeak: false } tag ? new(tag)
        : response.Content.Headers.LastModified is { } changed ? new(changed)
        : null;
}
