using System.Text;

namespace Jarvis.Proxmox;

internal sealed class ResponseTooLargeException(long maxBytes)
    : IOException($"The response is larger than {maxBytes} bytes.");

/// <summary>
/// Counts the bytes of a response, enforces a size limit, and retains the first bytes for error reports.
/// </summary>
internal sealed class LimitedResponseStream(Stream inner, long maxBytes) : Stream
{
    private const int MaxPrefixLength = 2048;
    private readonly byte[] prefix = new byte[MaxPrefixLength];
    private int prefixLength;

    public long Bytes { get; private set; }

    public override bool CanRead => true;

    public override bool CanSeek => false;

    public override bool CanWrite => false;

    public override long Length => throw new NotSupportedException();

    public override long Position
    {
        get => Bytes;
        set => throw new NotSupportedException();
    }

    public string GetPrefix() => Encoding.UTF8.GetString(prefix, 0, prefixLength);

    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        var read = await inner.ReadAsync(buffer, cancellationToken);
        Bytes += read;
        if (prefixLength < MaxPrefixLength && read > 0)
        {
            var count = Math.Min(read, MaxPrefixLength - prefixLength);
            buffer.Span[..count].CopyTo(prefix.AsSpan(prefixLength));
            prefixLength += count;
        }

        return Bytes <= maxBytes ? read : throw new ResponseTooLargeException(maxBytes);
    }

    public override Task<int> ReadAsync(byte[] buffer, int offset, int count, CancellationToken cancellationToken) =>
        ReadAsync(buffer.AsMemory(offset, count), cancellationToken).AsTask();

    public override int Read(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

    public override void SetLength(long value) => throw new NotSupportedException();

    public override void Write(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    public override void Flush() { }
}
