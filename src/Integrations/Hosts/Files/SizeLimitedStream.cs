using System.Globalization;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Integrations.Hosts;

/// <summary>A read-only stream that counts the bytes read from another stream and enforces a limit.</summary>
internal sealed class SizeLimitedStream(Stream inner, long maxBytes) : Stream
{
    private long _position;

    public override bool CanRead => true;
    public override bool CanSeek => false;
    public override bool CanWrite => false;
    public override long Length => throw new NotSupportedException();
    public override long Position
    {
        get => _position;
        set => throw new NotSupportedException();
    }

    /// <exception cref="WrongStateException">The limit is exceeded, or the source stream fails.</exception>
    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        var read = 0;
        try
        {
            using var suspension = ExternalWork.Suspend();
            read = await inner.ReadAsync(buffer, cancellationToken);
        }
        catch (IOException e)
        {
            throw new WrongStateException(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"The transfer was interrupted after {_position} bytes, and nothing was written: {e.Message}"
                )
            );
        }

        _position += read;
        return _position <= maxBytes
            ? read
            : throw new WrongStateException(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"The file is larger than {maxBytes >> 20} MiB, which exceeds the size limit or the free space. "
                        + $"Nothing was written."
                )
            );
    }

    public override Task<int> ReadAsync(byte[] buffer, int offset, int count, CancellationToken cancellationToken) =>
        ReadAsync(buffer.AsMemory(offset, count), cancellationToken).AsTask();

    public override int Read(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

    public override void SetLength(long value) => throw new NotSupportedException();

    public override void Write(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    public override void Flush() { }
}
