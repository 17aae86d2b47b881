using System.Globalization;
using Jarvis.Safety;

namespace Jarvis.Server.Ssh;

/// <summary>What is read of another stream, up to so many bytes.</summary>
internal sealed class CountedStream(Stream inner, long most) : Stream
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

    /// <exception cref="WrongStateException">There is more, or it breaks off.</exception>
    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        var read = 0;
        try
        {
            read = await inner.ReadAsync(buffer, cancellationToken);
        }
        catch (IOException e)
        {
            throw new WrongStateException(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"It broke off after {_position} bytes, and nothing was written: {e.Message}"
                )
            );
        }

        _position += read;
        return _position <= most
            ? read
            : throw new WrongStateException(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"It has more than {most >> 20} MiB, for which there is no room or no leave; nothing was written."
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
